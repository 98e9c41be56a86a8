<#
.SYNOPSIS
Smoke test of the PowerShell scripts: with spaces and umlauts in the paths, on free ports, under a KITTEN_HOME of its
own. Leaves nothing behind.
#>
[CmdletBinding()]
param()

Set-StrictMode -Version 2.0
$ErrorActionPreference = 'Stop'
$scripts = Join-Path (Split-Path -Parent $PSScriptRoot) 'scripts'
$scratch = Join-Path ([System.IO.Path]::GetTempPath()) "kitten test $([char] 0xE4) $PID"
$env:KITTEN_HOME = Join-Path $scratch 'kitten home'
foreach ($variable in @('KITTEN_MASTER', 'MASTER', 'KITTEN_REPLICAS', 'JAVA_OPTS')) { Set-Item "env:$variable" '' }
[void] [System.IO.Directory]::CreateDirectory($scratch)
# The scripts run as separate processes, in the same PowerShell as this one.
$shell = (Get-Process -Id $PID).Path
$curl = 'curl'
if ($env:OS -eq 'Windows_NT') { $curl = 'curl.exe' }
$passed = 0

# Runs a script and looks at its exit code and its output. That goes into files, and is not awaited by -Wait: both
# pipes and -Wait could last as long as the nodes that a script starts.
function Test-Script([string] $Check, [int] $Code, [string] $Words, [string] $Name, [string[]] $Arguments = @()) {
    $output = Join-Path $scratch 'output'
    $errors = Join-Path $scratch 'errors'
    $line = "-NoProfile -ExecutionPolicy Bypass -File `"$(Join-Path $scripts $Name)`" $Arguments"
    $process = Start-Process -FilePath $shell -ArgumentList $line -NoNewWindow -PassThru `
        -RedirectStandardOutput $output -RedirectStandardError $errors
    # Without it the exit code would be lost.
    [void] $process.Handle
    $process.WaitForExit()
    $text = "$(Get-Content -LiteralPath $output -Raw)$(Get-Content -LiteralPath $errors -Raw)"
    if ($process.ExitCode -ne $Code -or -not $text.Contains($Words)) {
        Write-Host $text
        throw "$Check (exit code $($process.ExitCode) instead of $Code, or the output lacks `"$Words`")"
    }
    $script:passed++
    Write-Host "ok - $Check"
}

function Test-Value([string] $Check, [string] $Url, [string] $Expected) {
    $value = & $curl -s -m 30 --noproxy '*' $Url
    if ("$value" -ne $Expected) { throw "$Check`: `"$value`" instead of `"$Expected`"" }
    $script:passed++
    Write-Host "ok - $Check"
}

function Test-PortsInUse([int[]] $Ports) {
    $network = [System.Net.NetworkInformation.IPGlobalProperties]::GetIPGlobalProperties()
    return @($network.GetActiveTcpListeners() | Where-Object { $Ports -contains $_.Port }).Count -gt 0
}

do { $base = Get-Random -Minimum 20000 -Maximum 30000 } while (Test-PortsInUse @($base..($base + 3)))
$env:KITTEN_BASE_PORT = "$base"
$squatter = $null
try {
    Test-Script 'up.ps1 gives its help' 0 'up.ps1' 'up.ps1' @('--help')
    Test-Script 'two copies are refused' 2 '1 or 3 copies' 'up.ps1' @('3', '-Replicas', '2')
    Test-Script 'a master and a worker start' 0 'is ready' 'up.ps1' @('1')
    Test-Script 'main.ps1 starts a worker' 0 'is ready' 'main.ps1' @('worker', "$($base + 2)", '-Master', "$base")
    [void] @(& $curl -s -m 30 --noproxy '*' -X PUT -d value=happy "http://127.0.0.1:$($base + 1)/kv/mood")
    Test-Value 'a value comes back through another node' "http://127.0.0.1:$($base + 2)/kv/mood" 'happy'

    # Its ID stands where that of a node was that ended before it began.
    $squatter = Start-Process -FilePath $shell -ArgumentList '-NoProfile -Command "Start-Sleep 600"' -PassThru
    $file = Join-Path $env:KITTEN_HOME "run/worker-$($base + 3).pid"
    Set-Content -LiteralPath $file -Value "$($squatter.Id)" -Encoding ASCII
    (Get-Item -LiteralPath $file).LastWriteTimeUtc = [DateTime]::UtcNow.AddHours(-1)
    Test-Script 'all is stopped' 0 'stopped the master' 'down.ps1'
    if ($squatter.HasExited) { throw 'down.ps1 killed a process that is no node' }
    if (Test-PortsInUse @($base..($base + 2))) { throw 'a node still runs' }
} finally {
    [void] @(& $shell -NoProfile -ExecutionPolicy Bypass -File (Join-Path $scripts 'down.ps1'))
    if ($null -ne $squatter -and -not $squatter.HasExited) { $squatter.Kill() }
    Remove-Item -LiteralPath $scratch -Recurse -Force -ErrorAction SilentlyContinue
}
Write-Host "scripts for PowerShell: $passed checks passed"
