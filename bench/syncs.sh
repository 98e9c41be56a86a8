#!/usr/bin/env bash
# Counts the syncs that a PUT waits for in a row: strace delays each sync, and the time of the PUT shows how many.
# usage: bench/syncs.sh     (needs strace, the right to attach it, and minio; ROUNDS is 5)
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
# shellcheck source=bench/servers.sh
. "$bench/servers.sh"
need curl strace minio
delay_ms=250 calls=fsync,fdatasync,msync sizes=(4K 100K)
for size in "${sizes[@]}"; do head -c "$size" /dev/urandom >"$scratch/$size"; done

put() { # PORT PATH OPTION...
  curl -fsS --aws-sigv4 aws:amz:us-east-1:s3 -u "$access_key:$secret" -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' \
    -X PUT "${@:3}" "http://127.0.0.1:$1/bench$2" >/dev/null
}

# Measures the processes that run, each round at the next of their ports, and ends them.
count() { # TITLE CASE PORT...
  local ports=("${@:3}") servers=$pids server round size begun cells=""
  put "$3" "" --retry 9
  # The first file in a directory also creates that.
  put "$3" "/warm[1-1000]" -T "$scratch/100K" -Z --parallel-max 8 --no-progress-meter --fail-early
  for server in $servers; do
    strace -qq -f -o /dev/null --trace=$calls --inject=$calls:delay_enter=${delay_ms}ms -p "$server" &
    pids="$! $pids"
    until grep -q '^TracerPid:[[:space:]]*[1-9]' "/proc/$server/status"; do kill -0 $! && sleep 0.1; done
  done
  for size in "${sizes[@]}"; do
    for round in $(seq "${ROUNDS:-5}"); do
      sleep 1 # for the syncs after the last answer
      begun=$(now)
      put "${ports[round % ${#ports[@]}]}" "/$size-$round" -T "$scratch/$size"
      since "$begun" | awk -v ms=$delay_ms '{ print int($1 * 1000 / ms) }' >>"$scratch/result.$2-$size"
    done
    cells+=" $(summary "$2-$size" 1 1 %.0f) |"
  done
  end_nodes
  echo "| $1 |$cells"
}

printf '| syncs in a row: median (least–most) | 4 KiB | 100 KiB |\n|---|---|---|\n'
start_kittenfs 1
count "KittenFS, one copy" one "$kittenfs"
start_kittenfs 3
# shellcheck disable=SC2086
count "KittenFS, three copies" three $kittenfs
start_minio
count "MinIO, one disk" minio "$minio"
