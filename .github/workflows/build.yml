name: build
# Builds the files of a release on both processors, as the artifacts X64 and ARM64.
on:
  workflow_call:
permissions:
  contents: read
jobs:
  build:
    name: ${{ matrix.runner }}
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      # Temurin 25 has no jmods, so jlink copies from the JDK itself. It refuses the runner's, which was modified.
      - name: Make setup-java download its own JDK
        run: sudo rm -rf "$RUNNER_TOOL_CACHE"/Java_Temurin-Hotspot_jdk/25*
      - uses: ./.github/actions/java
      - run: .github/release.sh release
      - uses: actions/upload-artifact@330a01c490aca151604b8cf639adc76d48f6c5d4 # v5.0.0
        with:
          name: ${{ runner.arch }}
          path: release
          retention-days: 7
