name: nightly
# All tests with maximum effort and both engines, each night with new seeds. The log and the summary of a run name its
# seed and the command that repeats it.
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
  tests:
    name: ${{ matrix.tests }}, engine ${{ matrix.engine }}
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        engine: [auto, java]
        tests: [Processes, All others]
        include:
          - tests: Processes
            arguments: -DskipTests
          - tests: All others
            arguments: -DskipITs
    env:
      KITTEN_ENGINE: ${{ matrix.engine }}
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Choose the seed
        env:
          WANTED: ${{ inputs.seed }}
          ARGUMENTS: ${{ matrix.arguments }}
        run: |
          seed=${WANTED:-$((RANDOM * 32768 + RANDOM + 1))}
          # Java reads 010 as 8, and replaces anything that is not a number by the default.
          [[ $seed =~ ^[1-9][0-9]{0,17}$ ]] || { echo "error: not a seed: $seed" >&2; exit 1; }
          command="mvn verify -Dgroups= -DexcludedGroups= -Dkittenfs.effort=100 -Djunit.jupiter.execution.timeout.mode=disabled $ARGUMENTS -Dkittenfs.seed=$seed"
          echo "COMMAND=$command" >>"$GITHUB_ENV"
          echo "To repeat it: KITTEN_ENGINE=$KITTEN_ENGINE $command"
          {
            echo "Seed **$seed**. To repeat it, at commit ${GITHUB_SHA:0:12}:"
            echo
            echo '```sh'
            echo "KITTEN_ENGINE=$KITTEN_ENGINE $command"
            echo '```'
          } >>"$GITHUB_STEP_SUMMARY"
      # Ends before the job does, so that reports are saved even if a test hangs.
      - name: Run the tests
        timeout-minutes: 330
        run: $COMMAND -B
      - uses: actions/upload-artifact@330a01c490aca151604b8cf639adc76d48f6c5d4 # v5.0.0
        if: failure()
        with:
          name: reports-${{ strategy.job-index }}
          path: |
            */target/*-reports/
            common/*/target/*-reports/
            e2e/target/histories/
          if-no-files-found: ignore
          retention-days: 14

  # The nodes of an earlier release are upgraded one by one under load.
  upgrade:
    name: Upgrade
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: |
          git worktree add ../earlier 3694abe5
          mvn -q -B -f ../earlier/pom.xml -DskipTests -pl worker,master -am package
          mvn -B verify -pl e2e -am -Dtest=NONE -Dit.test=UpgradeUnderLoadIT -Dkittenfs.earlier="$PWD/../earlier"

  # kittenfs serve on three hosts, new and upgraded.
  machines:
    name: Three machines
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: |
          git worktree add ../earlier 61637424
          mvn -q -B -f ../earlier/pom.xml -DskipTests -pl app -am package
          ./kittenfs --version
          sudo --preserve-env=JAVA_HOME env "PATH=$PATH" scripts/test-machines.sh
          sudo --preserve-env=JAVA_HOME env "PATH=$PATH" scripts/test-machines.sh --cuts
          sudo --preserve-env=JAVA_HOME env "PATH=$PATH" scripts/test-machines.sh ../earlier/app/target/kittenfs.jar

  # All files in docker/tests; .ci/run runs only the quick ones.
  containers:
    name: Containers
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Install micromamba, which installs Kubernetes
        run: |
          "$CONDA/bin/conda" create -y -q -p ~/micromamba --override-channels -c conda-forge micromamba
          echo ~/micromamba/bin >>"$GITHUB_PATH"
      - run: docker/test.sh

  # The real nodes in virtual time, with other seeds each night.
  simulation:
    name: Simulation
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: scripts/simulate.sh --seed "$(date +%s)" --seeds 3000
      - name: Find each planted fault
        run: |
          for patch in simulation/src/test/planted/*.patch; do
            status=0
            scripts/simulate.sh --patch "$patch" --seeds 1000 || status=$?
            [ "$status" -eq 3 ] || { echo "error: $patch was not found" >&2; exit 1; }
          done
      - uses: actions/upload-artifact@330a01c490aca151604b8cf639adc76d48f6c5d4 # v5.0.0
        if: failure()
        with:
          name: simulation
          path: simulation/target/simulations/
          if-no-files-found: ignore
          retention-days: 14

  # An hour of faults of all kinds, on clusters with different seeds.
  torture:
    name: Torture
    runs-on: ubuntu-24.04
    timeout-minutes: 190
    env:
      KITTEN_HOME: /tmp/kittenfs
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: sudo apt-get install -y --no-install-recommends faketime strace
      - run: sudo --preserve-env=KITTEN_HOME,JAVA_HOME env "PATH=$PATH" scripts/torture.sh --minutes 60
      # Torture must find each planted fault; otherwise its success proves nothing.
      - name: Find each planted fault
        run: |
          for patch in simulation/src/test/planted/*.patch; do
            # These need the precise timing of the simulation.
            [[ $patch != */masters-* && $patch != */feed-* ]] || continue
            status=0
            sudo --preserve-env=KITTEN_HOME,JAVA_HOME env "PATH=$PATH" scripts/torture.sh --patch "$patch" --minutes 15 || status=$?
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
