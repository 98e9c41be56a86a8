# shellcheck shell=bash
# For tests/package.sh: runs .github/publish.sh against a registry on loopback and a mock of GitHub. Sourced, never run.
# shellcheck disable=SC2154 # the variables of that test

# This machine builds for one processor, so an empty image and a copy of the package stand for the other.
make_artifacts() {
  mkdir arm64
  cp "$release"/*.deb "arm64/kittenfs_${version}_arm64.deb"
  # Written here, because docker import ignores --platform in older engines.
  tar -cf layer.tar -T /dev/null
  jq -n --arg layer "sha256:$(sha256sum layer.tar | cut -d ' ' -f 1)" \
    '{architecture: "arm64", os: "linux", config: {}, rootfs: {type: "layers", diff_ids: [$layer]}}' >image.json
  jq -n --arg name "kittenfs:$version" \
    '[{Config: "image.json", RepoTags: [$name, $name + "-minio"], Layers: ["layer.tar"]}]' >manifest.json
  tar -czf "arm64/kittenfs-$version-image-arm64.tar.gz" manifest.json image.json layer.tar
  zip -q0j X64.zip "$release"/*
  zip -q0j ARM64.zip arm64/*
}

start_github() {
  export GH_TOKEN=only-secret REGISTRY=127.0.0.1:$((base + 1)) GITHUB_ACTOR=maintainer GITHUB_RUN_ID=7
  export GITHUB_REF_NAME=v$version GITHUB_REPOSITORY=Example/KittenFS GITHUB_SERVER_URL=https://github.invalid
  export GH_ENTERPRISE_TOKEN=$GH_TOKEN GH_CONFIG_DIR=$PWD GH_NO_UPDATE_NOTIFIER=1 GH_TELEMETRY=false DO_NOT_TRACK=1
  export DOCKER_CONFIG=$PWD
  unset SIGNING_KEY MAVEN_TOKEN REGISTRY_PASSWORD
  mkdir cli-plugins
  ln -s "$(command -v docker-buildx)" cli-plugins
  echo "http_unix_socket: $PWD/socket" >config.yml
  htpasswd -Bbn "$GITHUB_ACTOR" "$GH_TOKEN" >users
  echo "{version: 0.1, storage: {filesystem: {rootdirectory: $PWD/images}}, http: {addr: '$REGISTRY'},
    auth: {htpasswd: {realm: test, path: $PWD/users}}}" >registry.yml
  docker-registry serve registry.yml >registry.log 2>&1 &
  node "$ROOT/e2e/src/test/js/github.js" "$PWD" >github.log 2>&1 &
  trap 'kill $(jobs -p)' EXIT
  await "the registry" curl -s "http://$REGISTRY/"
  await "the mock" test -S socket
}

publishes() {
  local notes file image
  mkdir "$scratch/github"
  cd "$scratch/github" || return
  make_artifacts
  start_github
  quietly "$ROOT/.github/publish.sh"
  quietly "$ROOT/.github/publish.sh"
  notes=$(jq -er 'select(.draft | not).body' release.json)
  sha256sum --quiet -c SHA256SUMS
  grep -o 'releases/download/[^ ]*' <<<"$notes" | while read -r file; do test -s "${file##*/}"; done
  image=$(sed -n 's/^ *docker run .* //p' <<<"$notes")
  contains "$(helm template kittenfs ./*-chart.tgz)" "$image"
  contains "$(docker buildx imagetools inspect "${image%:*}:latest")" linux/arm64
  quietly docker run --pull always --detach --name "$cluster-published" --publish 127.0.0.1::3000 --env KITTEN_INSECURE=true "$image"
  keeps_a_file "$cluster-published"
  quietly docker run --pull always --detach --name "$cluster-minio" --publish 127.0.0.1::9000 \
    --env MINIO_ROOT_USER=admin --env MINIO_ROOT_PASSWORD=a-password "$(sed -n 's/^ *image: //p' <<<"$notes")"
  await "the image for MinIO" put "http://admin:a-password@$(address_of "$cluster-minio" 9000)/kv/mood" happy 2>/dev/null
}
