# ---- Transport: JSON and frames ---------------------------------------------------------------------------------------------

# The protocol has lines of ASCII. In: the hello, then "req <id> <body>", "can <id>", "ping <id>", "bye". Out:
# "@HV1 <nonce> <kind> <id> <body>" with the kinds hello, ready, res and pong. A body is JSON, compressed with gzip, as base64.

# Reads a body. It converts marked secrets immediately, so that no function or cmdlet gets them as text. $secrets has the secrets
# that were sent separately from the body.
function ReadBody([string] $body, $secrets) {
    $packed = [IO.MemoryStream]::new([Convert]::FromBase64String($body))
    $plain = [IO.Compression.GZipStream]::new($packed, [IO.Compression.CompressionMode]::Decompress)
    $reader = [Runtime.Serialization.Json.JsonReaderWriterFactory]::CreateJsonReader($plain, [Xml.XmlDictionaryReaderQuotas]::Max)
    $document = [Xml.XmlDocument]::new()
    $document.PreserveWhitespace = $true
    $document.Load($reader)
    return FromJson $document.DocumentElement $secrets
}

# .NET represents JSON as XML: the type is an attribute, and a key that is not an XML name is in the attribute "item".
function FromJson($node, $secrets) {
    switch ($node.GetAttribute('type')) {
        'null' { return $null }
        'boolean' { return $node.InnerText -eq 'true' }
        'number' {
            $whole = 0L
            if ([long]::TryParse($node.InnerText, 'AllowLeadingSign', [Globalization.CultureInfo]::InvariantCulture, [ref] $whole)) { return $whole }
            return [double]::Parse($node.InnerText, [Globalization.CultureInfo]::InvariantCulture)
        }
        'array' { return , @(foreach ($element in $node.ChildNodes) { , (FromJson $element $secrets) }) }
        'object' {
            $object = @{}
            foreach ($member in $node.ChildNodes) {
                $name = if ($member.HasAttribute('item')) { $member.GetAttribute('item') } else { $member.LocalName }
                if ($name -ceq '$apart') { return $secrets[[int] $member.InnerText] }
                if ($name -ceq '$secret') { return [Net.NetworkCredential]::new('', $member.InnerText).SecurePassword }
                if ($name -ceq '$credential') {
                    $password = [Net.NetworkCredential]::new('', $member['password'].InnerText).SecurePassword
                    return [Management.Automation.PSCredential]::new($member['user'].InnerText, $password)
                }
                $object[$name] = FromJson $member $secrets
            }
            return $object
        }
        default { return $node.InnerText }
    }
}

# Writes a value as JSON into the open element: enumerations, GUIDs, versions and objects as text, dates as ISO 8601 in UTC, and
# lists always as lists. The output does not depend on the language of Windows.
function ToJson($writer, $value, [int] $depth) {
    if ($value -is [psobject]) { $value = $value.psobject.BaseObject }
    if ($null -eq $value) { $writer.WriteAttributeString('type', 'null'); return }
    if ($value -is [string]) { $writer.WriteString($value); return }
    if ($value -is [datetimeoffset]) { $value = $value.UtcDateTime }
    $invariant = [Globalization.CultureInfo]::InvariantCulture
    if ($value -is [bool] -or $value -is [Management.Automation.SwitchParameter]) {
        $writer.WriteAttributeString('type', 'boolean')
        $writer.WriteString($(if ($value) { 'true' } else { 'false' }))
    } elseif ($value -is [datetime]) {
        $writer.WriteString($value.ToUniversalTime().ToString("yyyy-MM-dd'T'HH:mm:ss.FFFFFFFK", $invariant))
    } elseif ($value -is [double] -or $value -is [single]) {
        if (-not [double]::IsNaN($value) -and -not [double]::IsInfinity($value)) { $writer.WriteAttributeString('type', 'number') }
        $writer.WriteString($value.ToString('R', $invariant))
    } elseif ($value -isnot [enum] -and $value -isnot [char] -and $value.GetType().IsPrimitive -or $value -is [decimal]) {
        $writer.WriteAttributeString('type', 'number')
        $writer.WriteString([Convert]::ToString($value, $invariant))
    } elseif ($depth -lt 32 -and $value -is [Collections.IDictionary]) {
        $writer.WriteAttributeString('type', 'object')
        foreach ($entry in $value.GetEnumerator()) { # .Keys would return an entry named Keys
            $writer.WriteStartElement('a', 'item', 'item')
            $writer.WriteAttributeString('item', [string] $entry.Key)
            ToJson $writer $entry.Value ($depth + 1)
            $writer.WriteEndElement()
        }
    } elseif ($depth -lt 32 -and $value -is [Collections.IEnumerable]) {
        $writer.WriteAttributeString('type', 'array')
        foreach ($element in $value) {
            $writer.WriteStartElement('item')
            ToJson $writer $element ($depth + 1)
            $writer.WriteEndElement()
        }
    } else {
        $writer.WriteString($value.ToString())
    }
}

# Returns the JSON of a value as a stream.
function MakeJson($value) {
    $stream = [IO.MemoryStream]::new()
    $writer = [Runtime.Serialization.Json.JsonReaderWriterFactory]::CreateJsonWriter($stream, [Text.UTF8Encoding]::new($false), $false)
    $writer.WriteStartElement('root')
    ToJson $writer $value 0
    $writer.WriteEndElement()
    $writer.Flush()
    return $stream
}

# Returns the content of a stream as a body, or nothing if it is larger than the other end accepts, or than its share of that.
function Pack($plain, [int] $share = 1) {
    $packed = [IO.MemoryStream]::new()
    $zip = [IO.Compression.GZipStream]::new($packed, [IO.Compression.CompressionLevel]::Fastest, $true)
    $plain.WriteTo($zip)
    $zip.Close()
    if ($plain.Length -gt 256MB / $share -or $packed.Length -gt 47MB / $share) { return } # as base64 less than 64 MiB
    return [Convert]::ToBase64String($packed.GetBuffer(), 0, [int] $packed.Length)
}

# Uses a single write, so that frames from several threads do not mix.
function SendFrame($shared, [string] $kind, [string] $id, $value) {
    $body = if ($value -is [string]) { $value } else { Pack (MakeJson $value) }
    $frame = [Text.Encoding]::ASCII.GetBytes("`n@HV1 $($shared.Nonce) $kind $id $body`n")
    $shared.Out.Write($frame, 0, $frame.Length)
    $shared.Out.Flush()
}
