#!/usr/bin/env bash
# Measures how fast the space of small values comes back, and what that costs. Fails if it does not within two minutes.
# usage: bench/space.sh [CASE...]     (with the jars built)
# Cases: deletion, half, expiry, move, copies, list, load; all by default. VALUES (8000) is the number of values of 50 kB.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
need_jars "$worker_jar" "$master_jar"
need curl wrk "$java"
cd "$bench"
values=${VALUES:-8000}

start_cluster() { # COPIES: sets master, and worker to the port of worker-0
  local i
  master=$(free_port)
  start_node "$master_jar" "$master" master --replicas "$1"
  for ((i = $1 - 1; i >= 0; i--)); do start_worker_of "$master" "worker-$i"; done
  worker=$port
  await_ready "$master"
  await_ready "$worker"
}

# Files come and go meanwhile, which du reports as a failure.
megabytes() { { du -s -B1000000 "$scratch/worker-0" 2>/dev/null || true; } | cut -f1; }

space() { curl -fs "http://127.0.0.1:$worker/stats" | sed "s/.*\"space\":{[^}]*\"$1\":\([0-9]*\).*/\1/"; }

delete() { curl -fsS -o /dev/null -X DELETE "http://127.0.0.1:$worker/kv?prefix=$1&forever=true"; }

has_no_values() { [ "$(space values)" -eq 0 ]; }

await_expiry() { until has_no_values; do sleep 0.5; done; }

is_reclaimed() { # ALLOWANCE_MB
  [ "$(space reclaiming)" -eq 0 ] && [ "$(megabytes)" -le $((($(space values) + $(space kept)) * 13 / 10000000 + $1)) ]
}

await_reclaimed() { # ALLOWANCE_MB
  local end=$((SECONDS + 120))
  until is_reclaimed "$1"; do
    [ "$SECONDS" -lt "$end" ] || { echo "error: $(megabytes) MB are still in use after two minutes" >&2; exit 1; }
    sleep 0.2
  done
}

# Runs a command that makes values leave, and prints a row of the table.
row() { # TITLE ALLOWANCE_MB COMMAND...
  local before begin left
  before=$(megabytes)
  while megabytes; do sleep 0.1; done >"$scratch/sizes" &
  pids="$! $pids"
  begin=$(now)
  "${@:3}"
  left=$(since "$begin")
  begin=$(now)
  await_reclaimed "$2"
  printf '| %s | %d | %d | %d | %d | %.0f s | %.0f s |\n' "$1" "$before" "$(sort -n "$scratch/sizes" | tail -1)" "$(megabytes)" \
    $(($(space values) / 1000000)) "$left" "$(since "$begin")"
}

fill_two_halves() {
  fill "$worker" /kv/stays/ $((values / 2)) 50000
  fill "$worker" /kv/goes/ $((values / 2)) 50000
}

case_deletion() {
  start_cluster 1
  fill "$worker" /kv/goes/ "$values" 50000
  row deletion 16 delete goes/
}

case_half() {
  start_cluster 1
  fill_two_halves
  row "deletion of half" 16 delete goes/
}

case_expiry() {
  start_cluster 1
  fill "$worker" "/kv/goes/?ttl=$((values / 200))s" "$values" 50000
  row expiry 16 await_expiry
}

case_move() {
  start_cluster 1
  fill "$worker" /kv/any/ "$values" 50000
  start_worker_of "$master" worker-1
  row "a move of half the slots" 16 await_spread "$master" 2 1
}

case_copies() {
  start_cluster 3
  fill "$worker" /kv/goes/ "$values" 50000
  row "deletion with three copies" 112 delete goes/
}

list_microseconds() {
  wrk -t1 -c1 -d5s "http://127.0.0.1:$worker/kv?prefix=label/" >/dev/null
  measured list -t1 -c1 -d5s -s get.lua "http://127.0.0.1:$worker/kv?prefix=label/" | cut -d' ' -f2
}

case_list() {
  local before
  start_cluster 1
  fill "$worker" /kv/label/ 1 100
  KEYS=300000 hold_keys "$worker"
  list_microseconds >/dev/null
  before=$(list_microseconds)
  delete many/
  await_reclaimed 16
  printf '\nA list beside 300,000 keys: %d µs; after their deletion %d µs.\n' "$before" "$(list_microseconds)"
}

load() { # get|put
  measured "$1" -t1 -c32 -d3s --timeout 30s -s "kv-$1.lua" "http://127.0.0.1:$worker" -- "$scratch/paths"
}

# Under load, a pass begins after a minute. A run counts as reclaiming if dead rows left during it.
case_load() {
  local method size line when end
  start_cluster 1
  fill_two_halves
  hold_keys "$worker"
  some_keys get | sed 's|^|/kv/|' >"$scratch/paths"
  for method in get put get put get put; do load "$method" >/dev/null; done
  delete goes/
  end=$((SECONDS + 120))
  while [ "$SECONDS" -lt "$end" ]; do
    for method in get put; do
      size=$(space reclaiming)
      line=$(load "$method")
      if [ "$(space reclaiming)" -lt $((size - 4000000)) ]; then when=while; else when=without; fi
      echo "$line" >>"$scratch/result.$method.$when"
    done
  done
  printf '\n| | requests/s | p99, ms |\n|---|---|---|\n'
  for line in get.without get.while put.without put.while; do
    echo "| ${line/./ } reclaiming | $(summary "$line" 1 1 %.0f) | $(summary "$line" 3 1000 %.1f) |"
  done
}

[ $# -gt 0 ] || set -- deletion half expiry move copies list load
for name in "$@"; do
  declare -F "case_$name" >/dev/null || { echo "error: there is no case $name" >&2; exit 2; }
done
circumstances | report "Space"
printf '\n| values leave by | MB before | peak | after | live | leaving | reclaiming |\n|---|---|---|---|---|---|---|\n'
for name in "$@"; do
  "case_$name"
  end_nodes
  rm -rf "${scratch:?}"/*
done
