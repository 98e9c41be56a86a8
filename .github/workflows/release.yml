# Before the first tag, a maintainer must:
# 1. Register the namespace io.kittenfs at Maven Central, and add the project's url, its developers, and the url and
#    connection of scm to pom.xml.
# 2. Set the repository variables IMAGE (registry host and name), REGISTRY_USER, and MAVEN_PUBLISHER (the URL of
#    Central's publisher API, up to /publisher).
# 3. Set the secrets REGISTRY_PASSWORD, MAVEN_TOKEN (Central's user:password in base64), and SIGNING_KEY (an armored
#    GPG key without a passphrase, whose public part is on a key server).
# 4. Afterwards, add the download addresses to the README and docs/install.md.
name: release
# Publishes the release of a tag such as v1.0.0. CONTRIBUTING.md lists the variables and secrets.
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  check:
    name: Check the pom
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - run: .github/central.sh check "${GITHUB_REF_NAME#v}"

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

  # Nothing is public before Maven Central has validated its part. After a failure, run this job again.
  publish:
    name: Publish
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      actions: read
      contents: write
    defaults:
      run:
        shell: bash
    env:
      GH_TOKEN: ${{ github.token }}
      IMAGE: ${{ vars.IMAGE }}
      MAVEN_PUBLISHER: ${{ vars.MAVEN_PUBLISHER }}
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - name: Collect and sign the files
        env:
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
        run: |
          : "${IMAGE:?}" "${MAVEN_PUBLISHER:?}" "${SIGNING_KEY:?}"
          gh run download "$GITHUB_RUN_ID" --name X64 --dir release
          gh run download "$GITHUB_RUN_ID" --name ARM64 --dir arm64
          mv arm64/*arm64.* release
          (cd release && sha256sum kittenfs* THIRD-PARTY.txt >SHA256SUMS)
          gpg --batch --import <<<"$SIGNING_KEY"
          tar -xzf release/*-maven.tar.gz
          for file in release/SHA256SUMS io/kittenfs/*/*/*.{jar,pom}; do gpg --batch --armor --detach-sign "$file"; done
          zip -qr bundle.zip io
      - name: Have Maven Central validate its artifacts
        env:
          MAVEN_TOKEN: ${{ secrets.MAVEN_TOKEN }}
        run: .github/central.sh validate "${GITHUB_REF_NAME#v}" bundle.zip >deployment
      - name: Maven artifacts
        env:
          MAVEN_TOKEN: ${{ secrets.MAVEN_TOKEN }}
        run: '[ ! -s deployment ] || .github/central.sh publish "$(cat deployment)"'
      - name: Images
        env:
          REGISTRY_USER: ${{ vars.REGISTRY_USER }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
        run: |
          version=${GITHUB_REF_NAME#v}
          docker login --username "$REGISTRY_USER" --password-stdin "${IMAGE%%/*}" <<<"$REGISTRY_PASSWORD"
          for processor in amd64 arm64; do
            docker load -i "release/kittenfs-$version-image-$processor.tar.gz"
            docker tag "kittenfs:$version" "$IMAGE:$version-$processor"
            docker push "$IMAGE:$version-$processor"
          done
          docker buildx imagetools create --tag "$IMAGE:$version" --tag "$IMAGE:latest" "$IMAGE:$version"-{amd64,arm64}
      - name: Release page
        run: |
          awk -v version="${GITHUB_REF_NAME#v}" '$1 == "##" { wanted = $2 == version; next } wanted' CHANGELOG.md >notes.md
          gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1 ||
            gh release create "$GITHUB_REF_NAME" --verify-tag --draft --notes-file notes.md
          gh release upload "$GITHUB_REF_NAME" --clobber release/*
          gh release edit "$GITHUB_REF_NAME" --draft=false
