#!/usr/bin/env bash
# Uses a cluster on small disks as a cache: expiring values of 100 bytes to 1 MB, of which a third of a disk is live.
# Fails at the first write that is refused. Prints, for each tenth of the run, what should stay level.
# usage: bench/cache.sh [1|3]     (the number of copies; with the jars built, on Linux)
# DISK_MB (800) is the size of each disk, in memory. TIMES (20) that is written, at RATE_MB (20) per second at most.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
[ -n "${OWN_MOUNTS:-}" ] || OWN_MOUNTS=1 exec unshare --map-root-user --mount "$0" "$@"
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
need_jars "$worker_jar" "$master_jar"
need curl "$java"
copies=${1:-1}
disk=${DISK_MB:-800}

trap 'end_nodes; umount "$scratch"/worker-? || true; clean_up' EXIT
master=$(free_port)
start_node "$master_jar" "$master" master --replicas "$copies"
for ((i = copies - 1; i >= 0; i--)); do
  mkdir "$scratch/worker-$i"
  mount -t tmpfs -o "size=${disk}000000" disk "$scratch/worker-$i"
  start_worker_of "$master" "worker-$i"
done
await_ready "$master"
await_ready "$port"

circumstances | report "A cache on disks of $disk MB, copies: $copies"
"$java" "$bench/Cache.java" "$port" "$pid" "$scratch/worker-0" "${TIMES:-20}" "${RATE_MB:-20}"
