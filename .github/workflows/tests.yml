name: tests
on:
  push:
  pull_request:
permissions:
  contents: read
concurrency:
  group: tests-${{ github.ref }}
  cancel-in-progress: true
jobs:
  # The gate, and for a pull request the suites whose paths it changes.
  linux:
    name: Linux x86-64
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
          # For the earlier releases that are upgraded.
          fetch-depth: 0
      - uses: ./.github/actions/suites
        with:
          arguments: gate --since ${{ github.event.pull_request.base.sha || github.sha }}

  # The build with its tests. Tests that a system cannot run are skipped with a reason.
  elsewhere:
    name: ${{ matrix.system }}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04-arm, macos-15, macos-15-intel, windows-2025]
        include:
          - runner: ubuntu-24.04-arm
            system: Linux arm64
          - runner: macos-15
            system: macOS arm64
          - runner: macos-15-intel
            system: macOS x86-64
          - runner: windows-2025
            system: Windows x86-64
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: ./.github/actions/java
      - run: mvn -B verify

  # The scripts for Windows. Elsewhere, only PowerShell 7 runs them.
  launcher:
    name: Windows launcher, ${{ matrix.shell }}
    runs-on: windows-2025
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        shell: [powershell, pwsh]
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: ./.github/actions/java
      - run: ${{ matrix.shell }} -NoProfile -ExecutionPolicy Bypass -File tests/scripts.ps1
        shell: cmd
