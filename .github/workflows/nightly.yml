name: nightly
# All suites; then those with random choices again, with maximum effort, both engines and new seeds. The summary of a
# job names its seed and the command that repeats it.
on:
  schedule:
    - cron: "23 2 * * *"
  workflow_dispatch:
    inputs:
      seed:
        description: "Seed to repeat, a whole number; without one each job takes its own"
        required: false
        type: string
permissions:
  contents: read
concurrency:
  group: nightly-${{ github.ref }}
jobs:
  all:
    name: All suites
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
          # For the earlier releases that are upgraded.
          fetch-depth: 0
      - uses: ./.github/actions/suites
        with:
          arguments: all

  release:
    name: Files of a release
    uses: ./.github/workflows/build.yml

  effort:
    name: ${{ matrix.suite }}, engine ${{ matrix.engine }}
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        engine: [auto, java]
        suite: [gate, seeds, simulation, storage, api, raft, copies, load, members, nodes, upgrades, s3, commands, console, torture]
    env:
      KITTEN_ENGINE: ${{ matrix.engine }}
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
          # For the earlier releases that are upgraded.
          fetch-depth: 0
      - name: Choose the seed
        env:
          WANTED: ${{ inputs.seed }}
          SUITE: ${{ matrix.suite }}
        run: |
          seed=${WANTED:-$((RANDOM * 32768 + RANDOM + 1))}
          # Java reads 010 as 8, and replaces anything that is not a number by the default.
          [[ $seed =~ ^[1-9][0-9]{0,17}$ ]] || { echo "error: not a seed: $seed" >&2; exit 1; }
          arguments="$SUITE --effort 100 --seed $seed"
          echo "ARGUMENTS=$arguments" >>"$GITHUB_ENV"
          echo "To repeat it, at commit ${GITHUB_SHA:0:12}: \`KITTEN_ENGINE=$KITTEN_ENGINE .ci/run $arguments\`" |
            tee -a "$GITHUB_STEP_SUMMARY"
      # Ends before the job does, so that reports are saved even if a test hangs.
      - uses: ./.github/actions/suites
        timeout-minutes: 330
        with:
          arguments: ${{ env.ARGUMENTS }}

  torture:
    name: Torture finds the planted faults
    runs-on: ubuntu-24.04
    timeout-minutes: 190
    env:
      KITTEN_HOME: /tmp/kittenfs
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: ./.github/actions/java
      - run: sudo apt-get update -qq && sudo apt-get install -y --no-install-recommends faketime strace
      # Torture must find these planted faults; otherwise its success proves nothing. The others need the precise timing
      # of the simulation, or requests that torture does not send.
      - name: Find the planted faults
        run: |
          for fault in blob-before-majority no-fsync no-wait own-before-release ratis-reads sent-twice; do
            patch=simulation/src/test/planted/$fault.patch
            status=0
            sudo --preserve-env=KITTEN_HOME,JAVA_HOME env "PATH=$PATH" tests/torture.sh --patch "$patch" --minutes 15 || status=$?
            [ "$status" -eq 3 ] || { echo "error: $patch was not found" >&2; exit 1; }
          done
      - uses: actions/upload-artifact@330a01c490aca151604b8cf639adc76d48f6c5d4 # v5.0.0
        if: failure()
        with:
          name: torture
          path: |
            /tmp/kittenfs/torture/
            !/tmp/kittenfs/torture/**/*.disk
          if-no-files-found: ignore
          retention-days: 14
