#!/usr/bin/env bash
# The images, without a cluster.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=docker/test-lib.sh
. "${self%/*}/../test-lib.sh"

size_of() { docker image inspect -f '{{.Size}}' "$1" 2>/dev/null || echo 0; } # IMAGE

for role in master worker; do say "kittenfs-$role: $(($(size_of "kittenfs-$role:$KITTEN_TAG") / 1000000)) MB"; done
with_java=$(size_of "${KITTEN_RUNTIME_IMAGE:-eclipse-temurin:25-jre}")
[ "$with_java" -eq 0 ] || say "of these the image with Java: $((with_java / 1000000)) MB"

takes_flags() {
  contains "$(docker run --rm "kittenfs-worker:$KITTEN_TAG" --version)" "kittenfs-worker"
  contains "$(docker run --rm "kittenfs-master:$KITTEN_TAG" --help)" "--port"
}
check "an image runs its node with flags" takes_flags
check "a node without a secret does not start" refuses KITTEN_INSECURE timeout 120 docker run --rm "kittenfs-master:$KITTEN_TAG"

needs_token() { [ "$(curl -sk -m 30 -o /dev/null -w '%{http_code}' -X PUT -d x "$1")" = 401 ]; } # URL

serves_alone() {
  local image=$cluster-alone id
  quietly docker build --tag "$image" --file "$ROOT/docker/Dockerfile" \
    --build-arg "KITTEN_BUILD_IMAGE=${KITTEN_BUILD_IMAGE:-}" \
    --build-arg "KITTEN_RUNTIME_IMAGE=${KITTEN_RUNTIME_IMAGE:-}" "$ROOT"
  refuses "no password" timeout 120 docker run --rm --env KITTEN_ROOT_USER= --env KITTEN_ROOT_PASSWORD= "$image"
  id=$(docker run --detach --publish 127.0.0.1::3000 --env KITTEN_INSECURE=true "$image")
  await "that it stores a value" put "http://$(address_of "$id" 3000)/kv/mood" happy
  has "http://$(address_of "$id" 3000)/kv/mood" happy || fail "the value is gone"
  docker stop "$id" >/dev/null
  docker run --rm --volumes-from "$id" --entrypoint find "$image" /data -mindepth 1 -delete
  refuses "Mount its disk" timeout 120 docker start --attach "$id"
  docker rm -f -v "$id" >/dev/null
  id=$(docker run --detach --publish 127.0.0.1::3000 --env KITTEN_CLUSTER_SECRET=the-secret-of-one-test-container "$image")
  await "that it refuses a PUT without a token" needs_token "https://$(address_of "$id" 3000)/kv/mood"
  contains "$(docker logs "$id" 2>&1)" "with tokens, with TLS"
  docker rm -f -v "$id" >/dev/null
  docker rmi "$image" >/dev/null
}
check "the image for a single container needs a password, a secret or KITTEN_INSECURE, and notices an empty volume" serves_alone

archive_fits() { # ROLE
  contains "$(docker run --rm --env JDK_JAVA_OPTIONS=-Xlog:class+load "kittenfs-$1:$KITTEN_TAG" --version |
    grep 'io.kittenfs.app.Main ')" "shared objects file"
}
check "the class archive matches the Java of the image" archive_fits worker

finish
