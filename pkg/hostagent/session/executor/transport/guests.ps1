# ---- Transport: batches for VMs ---------------------------------------------------------------------------------------------

# Runs a batch in a VM of this host, over PowerShell Direct with an account of the guest. It returns the results as JSON text,
# because remoting would flatten objects. The guest runs this text with the batch as a body. The secrets are sent separately as
# SecureString and PSCredential, which PowerShell encrypts.
function Invoke-GuestBatch {
    [CmdletBinding()]
    param(
        [Parameter(Mandatory)] [guid] $VMId,
        [Parameter(Mandatory)] [Management.Automation.PSCredential] $Credential,
        [Parameter(Mandatory)] [hashtable] $Batch
    )
    $ErrorActionPreference = 'Stop'
    $secrets = [Collections.Generic.List[object]]::new()
    $body = Pack (MakeJson (SetApart $Batch $secrets))
    $block = [ScriptBlock]::Create($ExecutorText)
    # New-PSSession may hang as long as this process runs. $job is from the caller: nothing has started until the session is open.
    $job.Begun = $false
    try {
        $session = New-PSSession -VMId $VMId -Credential $Credential
    } catch {
        # This exception type means a refused account or a failed negotiation. Only the messages of these two differ.
        if ($_.CategoryInfo.Reason -ne 'PSDirectException') { throw }
        throw [Management.Automation.ErrorRecord]::new($_.Exception, 'InvalidCredential', 'AuthenticationError', $VMId)
    } finally { $job.Begun = $true }
    $job.Guest = $true
    try {
        if ($job.Cancelled -or $shared.Closing) { throw 'The operator no longer waits for this batch.' }
        $answer = Invoke-Command -Session $session -ScriptBlock $block -ArgumentList $body, $secrets.ToArray()
    } finally {
        Remove-PSSession -Session $session -ErrorAction Ignore
        $job.Guest = $false
    }
    [pscustomobject]@{ Results = [string] (ReadBody $answer @()).results }
}

# Runs a batch when this text runs in a guest. For another logon, it passes the batch and the secrets to a task over a pipe.
function RunInGuest($shared, [string] $body, $secrets) {
    $global:ConfirmPreference = 'None' # the global scope is the only one that modules share with this function
    $global:ProgressPreference = 'SilentlyContinue'
    $batch = ReadBody $body $secrets
    $job = @{ Batch = $batch; Changes = $true; Logon = OtherLogon $batch; Body = $null; Cancelled = $false }
    if (-not $job.Logon) { return PackResults $shared @(InvokeBatch $shared $batch $job) }
    $job.Body = Pack (MakeJson @{ changes = $true; batch = $body; secrets = @(foreach ($secret in $secrets) { InPlain $secret }) })
    try { SweepTasks } catch { $null = $_ }
    return RunInTask $shared $job
}

# Returns a batch with each secret replaced by its index in the list $secrets, and adds the secrets to that list.
function SetApart($value, $secrets) {
    if ($value -is [securestring] -or $value -is [Management.Automation.PSCredential]) {
        $secrets.Add($value)
        return @{ '$apart' = $secrets.Count - 1 }
    }
    if ($value -is [Collections.IDictionary]) {
        $copy = @{}
        foreach ($entry in $value.GetEnumerator()) { $copy[$entry.Key] = SetApart $entry.Value $secrets }
        return $copy
    }
    if ($value -is [array]) { return , @(foreach ($element in $value) { , (SetApart $element $secrets) }) }
    return $value
}

# Returns a secret as plain text in the format of a request. Only the pipe may get it.
function InPlain($secret) {
    if ($secret -is [securestring]) { return @{ '$secret' = [Net.NetworkCredential]::new('', $secret).Password } }
    return @{ '$credential' = @{ user = $secret.UserName; password = $secret.GetNetworkCredential().Password } }
}
