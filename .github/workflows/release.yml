name: release
# Publishes the release of a tag such as v1.0.0. CONTRIBUTING.md lists the variables and secrets.
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  build:
    name: Build, ${{ matrix.runner }}
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: 25
      - run: |
          grep -qxF "  <version>${GITHUB_REF_NAME#v}</version>" pom.xml || { echo "error: the tag is not the version in pom.xml"; exit 1; }
          grep -q "<developers>" pom.xml || { echo "error: Maven Central needs url, scm and developers in pom.xml"; exit 1; }
          scripts/release.sh release
      - uses: actions/upload-artifact@330a01c490aca151604b8cf639adc76d48f6c5d4 # v5.0.0
        with:
          name: ${{ runner.arch }}
          path: release

  publish:
    name: Publish
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 90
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
      - name: Maven artifacts
        env:
          MAVEN_TOKEN: ${{ secrets.MAVEN_TOKEN }}
        run: |
          post() { curl -sS --fail-with-body -X POST -H "Authorization: Bearer $MAVEN_TOKEN" "$@"; }
          id=$(post -F bundle=@bundle.zip "$MAVEN_PUBLISHER/upload?publishingType=AUTOMATIC")
          while sleep 30; do
            status=$(post "$MAVEN_PUBLISHER/status?id=$id")
            case $(jq -r .deploymentState <<<"$status") in
              PUBLISHED) break ;;
              FAILED) echo "error: $status" && exit 1 ;;
            esac
          done
      - name: Release page
        run: |
          awk -v version="${GITHUB_REF_NAME#v}" '$1 == "##" { wanted = $2 == version; next } wanted' CHANGELOG.md >notes.md
          gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file notes.md release/*
