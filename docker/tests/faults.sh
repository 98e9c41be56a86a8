#!/usr/bin/env bash
# Containers of a cluster of docker-compose.yml that die or stop.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=docker/test-lib.sh
. "${self%/*}/../test-lib.sh"

remove_cluster() { compose down --volumes; }

set_up "compose brings up a master and two workers" bring_up 2

restarts_of() { docker inspect -f '{{.RestartCount}}' "$1"; } # CONTAINER

was_restarted() { [ "$(restarts_of "$1")" -gt "$2" ]; } # CONTAINER RESTARTS_BEFORE

node_in() { docker inspect -f '{{.State.Pid}}' "$1"; } # CONTAINER: prints its pid as the engine sees it

# Whether this script can see and end processes in containers. It cannot if the engine runs in a virtual machine.
reaches_nodes() {
  [ "$(id -u)" -eq 0 ] || return 1
  case $(command_line_of "$(node_in "$(service master)")") in *kittenfs*) ;; *) return 1 ;; esac
}

is_started_again() {
  local container worker before
  bring_up 2
  container=$(await "index 0" container_of 0)
  worker=$(await "index 0" worker_url 0)
  put "$worker/put/died" happy
  before=$(restarts_of "$container")
  kill -9 "$(node_in "$container")"
  await "the restart" was_restarted "$container" "$before"
  worker=$(await "index 0" worker_url 0)
  has "$worker/get/died" happy || fail "the value is gone"
  await "two indices" has_indices "0 1"
}
if reaches_nodes; then
  check "a node that dies is started again, with its data and its index" is_started_again
else
  say "skipped, because it needs root and an engine on this machine - a node that dies is started again"
fi

closes_its_store() {
  local container worker status
  bring_up 2
  container=$(await "index 1" container_of 1)
  worker=$(await "index 1" worker_url 1)
  put "$worker/put/stopped" yes
  docker stop "$container" >/dev/null
  # 128 + SIGTERM. It is 137 if the engine had to kill the node.
  status=$(docker inspect -f '{{.State.ExitCode}}' "$container")
  [ "$status" -eq 143 ] || fail "it ended with $status"
  docker start "$container" >/dev/null
  worker=$(await "index 1" worker_url 1)
  has "$worker/get/stopped" yes || fail "the value is gone"
}
check "stopping a container closes its store" closes_its_store

finish
