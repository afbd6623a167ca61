package session

// PowerShell is the program that runs the executor: Windows PowerShell 5.1, at its path on every Windows.
const PowerShell = `C:\Windows\System32\WindowsPowerShell\v1.0\powershell.exe`

const switches = `-NoLogo -NoProfile -NonInteractive -ExecutionPolicy Bypass -InputFormat None `

// StreamedArguments make PowerShell read the executor from the first line of its standard input, as base64 of gzip, and run
// it with the reader for the lines that follow. This is the only text of the operator that becomes a script on a host. The loop
// opens the standard input like OpenInput in executor/transport/requests.ps1, which explains why.
const StreamedArguments = switches + `-Command "foreach($a in $true,$false){$s=[Console]::OpenStandardInput();` +
	`try{$s=[IO.FileStream]::new($s.GetType().GetField('_handle','NonPublic,Instance').GetValue($s),[IO.FileAccess]::Read,1,$a);break}catch{}};` +
	`$r=[IO.StreamReader]::new($s,[Text.Encoding]::ASCII,$false,65536);` +
	`$z=[IO.Compression.GZipStream]::new([IO.MemoryStream]::new([Convert]::FromBase64String($r.ReadLine())),[IO.Compression.CompressionMode]::Decompress);` +
	`. ([ScriptBlock]::Create([IO.StreamReader]::new($z,[Text.Encoding]::ASCII).ReadToEnd())) $r"`

// InstalledArguments make PowerShell run the executor from the file that an administrator has installed on the host.
const InstalledArguments = switches + `-File C:\ProgramData\GuestClustering\executor.ps1`
