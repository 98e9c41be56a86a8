#!/usr/bin/env bash
# The compose file of docs/docker.md, which builds the image from a git URL. Tests the last commit.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=docker/test-lib.sh
. "${self%/*}/../test-lib.sh"

block_of docker "Compose" "yaml compose.yml" | sed "s/127.0.0.1:3000:/127.0.0.1:$base:/" >"$scratch/compose.yml"
compose_file=$(realpath --relative-to "$ROOT/docker" "$scratch/compose.yml")

git init -q --bare -b master "$scratch/kittenfs.git"
git -C "$scratch/kittenfs.git" fetch -q --depth 1 "$ROOT" HEAD:master
git daemon --export-all --listen=127.0.0.1 --port=$((base + 1)) --base-path="$scratch" --detach --pid-file="$scratch/pid"
export REPOSITORY=git://127.0.0.1:$((base + 1))/kittenfs.git
remove_cluster() {
  kill "$(cat "$scratch/pid")"
  compose down --volumes --timeout 0 --rmi local
}

signed() { curl -fs -m 30 --aws-sigv4 aws:amz:us-east-1:s3 -u admin:choose-a-password "$(url_of "$base")/$1" "${@:2}"; } # PATH [OPTION...]

serves() {
  await "that git serves" git ls-remote --exit-code "$REPOSITORY" >/dev/null
  quietly compose build --build-arg "KITTEN_BUILD_IMAGE=${KITTEN_BUILD_IMAGE:-}" --build-arg "KITTEN_RUNTIME_IMAGE=${KITTEN_RUNTIME_IMAGE:-}"
  quietly compose up -d
  await "that the root user creates a bucket" signed cats -X PUT
  contains "$(signed "")" "<Name>cats</Name>"
}
check "the image builds from a git URL, and takes the user and password of the file" serves

finish
