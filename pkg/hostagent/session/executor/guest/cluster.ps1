# ---- In VMs: settings of the failover cluster -------------------------------------------------------------------------------

# Sets the name and the role of a cluster network: 0 is none, 1 only cluster communication, 3 cluster communication and clients.
function Set-ClusterNetworkRole {
    [CmdletBinding()]
    param(
        [Parameter(Mandatory)] [string] $Id,
        [Parameter(Mandatory)] [string] $Name,
        [Parameter(Mandatory)] [int] $Role
    )
    $ErrorActionPreference = 'Stop'
    $roleName = @{ 0 = 'None'; 1 = 'Cluster'; 3 = 'ClusterAndClient' }[$Role]
    if (-not $roleName) { Refuse $PSCmdlet 'InvalidArgument' "$Role" 'The role of a network must be 0, 1 or 3.' }
    $found = @(Get-ClusterNetwork | Where-Object { SameGuid $_.Id $Id })
    if (-not $found.Count) { Refuse $PSCmdlet 'ObjectNotFound' $Id "The failover cluster has no network $Id." }
    if ($found[0].Name -cne $Name) { $found[0].Name = $Name }
    if ("$($found[0].Role)" -notin $roleName, "$Role") { $found[0].Role = $Role }
}

# Sets how many heartbeats a node may miss, within a subnet and across subnets.
function Set-ClusterHeartbeat {
    [CmdletBinding()]
    param(
        [Parameter(Mandatory)] [int] $SameSubnetThreshold,
        [Parameter(Mandatory)] [int] $CrossSubnetThreshold
    )
    $ErrorActionPreference = 'Stop'
    $cluster = Get-Cluster
    if ($cluster.SameSubnetThreshold -ne $SameSubnetThreshold) { $cluster.SameSubnetThreshold = $SameSubnetThreshold }
    if ($cluster.CrossSubnetThreshold -ne $CrossSubnetThreshold) { $cluster.CrossSubnetThreshold = $CrossSubnetThreshold }
}

# Sets an Azure storage account as the witness, which replaces the previous witness. Endpoint is that of the storage service; the
# default is that of Azure.
function Set-CloudWitness {
    [CmdletBinding()]
    param(
        [Parameter(Mandatory)] [string] $AccountName,
        [Parameter(Mandatory)] [securestring] $AccessKey,
        [string] $Endpoint
    )
    $ErrorActionPreference = 'Stop'
    $given = @{ AccountName = $AccountName }
    if ($Endpoint) { $given.Endpoint = $Endpoint }
    # Here the key becomes text, because the cmdlet accepts nothing else. Module logging of FailoverClusters would log it.
    $given.AccessKey = [Net.NetworkCredential]::new('', $AccessKey).Password
    $null = Set-ClusterQuorum -CloudWitness @given
}
