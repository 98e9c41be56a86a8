#!/usr/bin/env bash
# Starts a master on port 3000 and workers on 3001, 3002, … in containers, one after the other, so that the
# worker on port 3001 has index 0, the one on 3002 index 1, …
# usage: docker-setup.sh -num_workers N [-replicas R] [-build 1] [-network 1] [-volumes 1]
#   -num_workers N   number of workers, 1 to 100. Further ones of an earlier run are stopped, and their keys are
#                    unavailable until they run again: drain them first (docs/admin-api.md)
#   -replicas R      copies of each value in a new cluster: 1 by default, or 3; the same as KITTEN_REPLICAS
#   -build 1         builds the images again, after a change
#   -network 1       creates the network again
#   -volumes 1       creates missing volumes; existing ones keep their data
# The last three take any value; missing images, networks and volumes are also created without them. To change a
# cluster, run the script again: it replaces the containers and keeps the values. docker-down.sh stops the cluster.
# KITTEN_BASE_PORT is the port of the master, KITTEN_CLUSTER the name of a second cluster, and KITTEN_BUILD_IMAGE and
# KITTEN_RUNTIME_IMAGE are the images to build from.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=scripts/lib.sh
. "${self%/*}/../scripts/lib.sh"
# shellcheck source=docker/lib.sh
. "$ROOT/docker/lib.sh"

help_if_asked "$@"
check_flags "num_workers replicas build network volumes" "$@"
workers=$(flag num_workers "$@")
replicas=$(flag replicas "$@")
replicas=${replicas:-${KITTEN_REPLICAS:-}}
again=$(flag build "$@")
new_network=$(flag network "$@")
make_volumes=$(flag volumes "$@")
[ -n "$workers" ] || usage_error "-num_workers is missing"
check_number "the number of workers" "$workers" 100
[ "$workers" -gt 0 ] || usage_error "the number of workers is at least 1"
check_replicas "$replicas"
[ "$workers" -ge "${replicas:-1}" ] || usage_error "$replicas copies need $replicas workers or more, not $workers"
base=${KITTEN_BASE_PORT:-3000}
check_port "$base"
check_port $((base + workers))
need curl
need_engine

build() { # ROLE
  say "building the image kittenfs-$1:$TAG ..."
  docker build --target "$1" --tag "kittenfs-$1:$TAG" --file "$ROOT/docker/Dockerfile" \
    --build-arg "KITTEN_BUILD_IMAGE=${KITTEN_BUILD_IMAGE:-}" \
    --build-arg "KITTEN_RUNTIME_IMAGE=${KITTEN_RUNTIME_IMAGE:-}" "$ROOT" ||
    fail "the image was not built; the reason is above"
}

make_volume() { # NAME
  if ! volume_exists "$1"; then
    docker volume create --label "$LABEL" "$1" >/dev/null
  elif [ -n "$make_volumes" ]; then
    say "kept the volume $1 with its data (docker-down.sh -volumes 1 removes volumes)"
  fi
}

# run NAME ROLE PORT [OPTION...]: starts a container with the volume of the same name. It requires no
# authentication, so its port is open on this machine only.
run() {
  local name=$1 role=$2 port=$3
  shift 3
  docker run --detach --name "$name" --label "$LABEL" --network "$NETWORK" --volume "$name:/data" \
    --publish "127.0.0.1:$port:$([ "$role" = master ] && echo 3000 || echo 3001)" \
    --env KITTEN_INSECURE=true --restart unless-stopped --stop-timeout 15 --cap-drop ALL --security-opt no-new-privileges:true \
    "$@" "kittenfs-$role:$TAG" >/dev/null
}

wait_for() { # NAME ROLE PORT
  local until=$((SECONDS + KITTEN_PATIENCE)) url
  url=$(url_of "$3")
  until is_healthy "$url" && { [ "$2" = master ] || has_index "$url"; }; do
    if [ "$SECONDS" -ge "$until" ]; then
      docker logs --tail 20 "$1" 2>&1 | sed 's/^/  | /' >&2
      fail "$1 was not ready after $KITTEN_PATIENCE seconds; the end of its log is above"
    fi
    sleep 0.1
  done
}

for role in master worker; do
  if [ -n "$again" ] || ! docker image inspect "kittenfs-$role:$TAG" >/dev/null 2>&1; then
    build "$role"
  fi
done

if [ -n "$(containers)" ]; then
  say "stopping the containers of an earlier run; their volumes stay"
  remove_containers
fi
for port in $(seq "$base" $((base + workers))); do
  ! port_in_use "$port" || fail "port $port is in use by another program; choose others with KITTEN_BASE_PORT"
done

if [ -n "$new_network" ] && network_exists; then
  docker network rm "$NETWORK" >/dev/null || fail "cannot remove the network $NETWORK"
fi
network_exists || docker network create --label "$LABEL" "$NETWORK" >/dev/null

master=$CLUSTER-master
make_volume "$master"
run "$master" master "$base" --env "KITTEN_REPLICAS=$replicas"
wait_for "$master" master "$base"
say "$master is ready on $(url_of "$base")"
for number in $(seq 1 "$workers"); do
  worker=$CLUSTER-worker-$number
  port=$((base + number))
  make_volume "$worker"
  run "$worker" worker "$port" --env "KITTEN_MASTER=http://$master:3000"
  wait_for "$worker" worker "$port"
  index=$(curl -fsS "$(url_of "$port")/getindex")
  say "$worker is ready on $(url_of "$port"), index $index"
  [ "$index" -eq $((number - 1)) ] ||
    say "  (not $((number - 1)): a volume is left over from an earlier cluster, and indices are never reused)"
done
wait_for_keys "$(url_of "$base")"
[ "${replicas:-1}" -eq 1 ] || say_copies "$(url_of "$base")"

say ""
say "KittenFS is ready: $(url_of "$base")/"
say ""
say "  curl -T cat.jpg $(url_of "$base")/kv/photos/cat.jpg   stores a file"
say "  curl -O $(url_of "$base")/kv/photos/cat.jpg           gets it back"
say ""
say "Stop everything: $ROOT/docker/docker-down.sh"
