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
  # All tests, with those that need strace, a shell or a container engine.
  linux:
    name: Linux x86-64, Java ${{ matrix.java }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        java: [17, 25]
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
          # For the earlier release that is upgraded.
          fetch-depth: 0
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      # The guides and the faults of torture need root.
      - run: sudo --preserve-env=JAVA_HOME env "PATH=$PATH" bash .ci/run

  # The build with its tests. Tests that a system cannot run are skipped with a reason.
  elsewhere:
    name: ${{ matrix.system }}, Java ${{ matrix.java }}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        java: [17, 25]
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
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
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
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: ${{ matrix.shell }} -NoProfile -ExecutionPolicy Bypass -File scripts/test.ps1
        shell: cmd
