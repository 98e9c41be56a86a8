#!/usr/bin/env bash
# Tests the images, docker-compose.yml, docker-setup.sh and docker-down.sh: builds images, starts clusters, kills
# containers and checks the data. With a running engine it changes only its own containers; without one, root on Linux
# starts an engine for the tests, and caches its base images (700 MB) in ~/.cache/kittenfs.
# usage: test.sh [NAME...]      exit status 77: no engine runs, and none can be started
# NAME is a file in docker/tests, such as compose; all of them by default. They are independent of each other.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=tests/lib.sh
. "${self%/*}/../tests/lib.sh"
# shellcheck source=docker/engine.sh
. "$ROOT/docker/engine.sh"
# shellcheck source=tests/checks.sh
. "$ROOT/tests/checks.sh"

help_if_asked "$@"
tests=$ROOT/docker/tests
if [ $# -eq 0 ]; then
  # In reverse order: setup and scale start the most containers, so they come first.
  for file in "$tests"/*.sh; do
    file=${file##*/}
    set -- "${file%.sh}" "$@"
  done
fi
for name in "$@"; do
  [ -f "$tests/$name.sh" ] || usage_error "there is no \"$name\" in docker/tests"
done

# In memory, where there is room: the engine writes some gigabytes, and other programs wait while a disk takes them.
free_kilobytes() { df -Pk /dev/shm 2>/dev/null | awk 'NR == 2 { print $4 }'; }
available_kilobytes() { awk '/^MemAvailable:/ { print $2 }' /proc/meminfo 2>/dev/null; }
if [ "$(free_kilobytes || true)" -gt 8000000 ] 2>/dev/null && [ "$(available_kilobytes || true)" -gt 16000000 ]; then
  export TMPDIR=/dev/shm
fi
scratch=$(cd "$(mktemp -d)" && pwd -P)
engine=$scratch/engine
# Each file in docker/tests has a subdirectory.
results=$scratch/results
mkdir "$results"
export KITTEN_TAG=test-$$ KITTEN_TEST_RESULTS=$results
started=$SECONDS

clean_up() {
  local status=$?
  trap - EXIT INT TERM
  docker rmi "kittenfs-master:$KITTEN_TAG" "kittenfs-worker:$KITTEN_TAG" kittenfs-test-build kittenfs-test-runtime \
    >/dev/null 2>&1 || true
  remove_engine "$engine"
  rm -rf "$scratch"
  exit "$status"
}
trap clean_up EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

if engine_answers; then
  has_compose || without_engine "docker compose is missing; install it"
  say "using the running engine ($(docker version --format '{{.Server.Version}}'))"
else
  start_engine "$engine"
  DOCKER_HOST=$(address_of_engine "$engine")
  export DOCKER_HOST
fi
if ! has_base_images "$engine"; then
  provide_base_images "$scratch"
  export KITTEN_BUILD_IMAGE=kittenfs-test-build KITTEN_RUNTIME_IMAGE=kittenfs-test-runtime
fi
ready=$SECONDS

cd / # from any directory
# The tests of the packages build what they need themselves.
if printf '%s\n' "$@" | grep -vxE 'package|systemd' >/dev/null; then
  compose build >"$scratch/build.log" 2>&1 || {
    tail -n 30 "$scratch/build.log" >&2
    fail "compose did not build the images, so nothing was tested; the reason is above"
  }
  say "compose built the images in $((SECONDS - ready)) seconds"
fi

# Two at a time, because they mostly wait for nodes to start.
export tests scratch
# shellcheck disable=SC2016 # for the other shell to expand
printf '%s\n' "$@" |
  xargs -P 2 -I NAME bash -c '"$tests/NAME.sh" >"$scratch/NAME.log" 2>&1; echo $? >"$scratch/NAME.status"'

for name in "$@"; do
  say "--- $name"
  cat "$scratch/$name.log"
  status=$(cat "$scratch/$name.status")
  [ ! -f "$results/$name/passed" ] || cat "$results/$name/passed" >>"$results/passed"
  # A file that ended early may not have reported a failed check.
  if [ -f "$results/$name/failed" ]; then
    cat "$results/$name/failed" >>"$results/failed"
  elif [ "$status" -ne 0 ]; then
    printf '%s: ended with status %s\n' "$name" "$status" >>"$results/failed"
  fi
done

list_failures
require_all_passed containers
say "containers: $(passed) checks passed in $((SECONDS - started)) seconds, $((ready - started)) of them for the engine"
