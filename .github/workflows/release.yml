# Publishes the release of a tag such as v2.0.0, with nothing but the repository's own token.
# Each extra runs if its secret exists:
# - SIGNING_KEY, an armored GPG key without a passphrase, signs the checksums.
# - REGISTRY_PASSWORD also pushes the images to the variable IMAGE (registry host and name), as REGISTRY_USER.
# - MAVEN_TOKEN (user:password in base64) publishes the Java libraries at Maven Central. That needs SIGNING_KEY with its
#   public part on a key server, the variable MAVEN_PUBLISHER (Central's API, up to /publisher), the namespace
#   io.kittenfs, and the url, developers and scm of the project in pom.xml.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  check:
    name: Check the version
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - env:
          WITH_CENTRAL: ${{ secrets.MAVEN_TOKEN != '' }}
        run: |
          version=${GITHUB_REF_NAME#v}
          grep -xF "  <version>$version</version>" pom.xml
          grep -xF "## $version" CHANGELOG.md
          [ "$WITH_CENTRAL" = false ] || .github/central.sh check "$version"

  test:
    name: All suites
    needs: check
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
          arguments: all --fresh

  build:
    name: Build
    needs: check
    uses: ./.github/workflows/build.yml

  # After a failure, run this job again.
  publish:
    name: Publish
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      actions: read
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - run: .github/publish.sh
        env:
          GH_TOKEN: ${{ github.token }}
          REGISTRY: ghcr.io
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
          REGISTRY_USER: ${{ vars.REGISTRY_USER }}
          IMAGE: ${{ vars.IMAGE }}
          MAVEN_TOKEN: ${{ secrets.MAVEN_TOKEN }}
          MAVEN_PUBLISHER: ${{ vars.MAVEN_PUBLISHER }}
