name: release
# Attaches the packages to the release of a tag such as v1.0.0.
on:
  push:
    tags: ["v*"]
permissions:
  contents: write
jobs:
  packages:
    name: Packages, ${{ matrix.runner }}
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: |
          grep -qF "<version>${GITHUB_REF_NAME#v}</version>" pom.xml || { echo "error: the tag is not the version in pom.xml"; exit 1; }
          scripts/package.sh packages
          # The archive is the same for every processor.
          [ "$(uname -m)" = x86_64 ] || rm packages/*.tar.gz
      - name: Attach them
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1 || gh release create "$GITHUB_REF_NAME" --generate-notes || true
          gh release upload "$GITHUB_REF_NAME" packages/* --clobber
