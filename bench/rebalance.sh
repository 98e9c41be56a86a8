#!/usr/bin/env bash
# Measures how a rebalance slows readers down, and how fast it is with and without them: a second worker joins, and half
# of all values move to it. Prints a table.
# usage: bench/rebalance.sh     (with the jars built; nothing else should run on the machine)
# Each of ROUNDS (3) rounds measures two clusters and takes five to ten minutes. There are BLOBS (1000) values of 200 kB
# and KEYS (50000) of 100 bytes. WORKER_FLAGS are passed to every worker. JOINER_CORES gives the second worker cores of
# its own, as in: JOINER_CORES=1 taskset -c 0 bench/rebalance.sh
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
rounds=${ROUNDS:-3}
blobs=${BLOBS:-1000}
keys=${KEYS:-50000}
few=10000
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
need_jars "$worker_jar" "$master_jar"
need wrk "$java"
cd "$bench" # the Lua files load each other from here
seq -f "/kv/few/%.0f" 0 $((few - 1)) >"$scratch/few"

readers() { # CASE
  NODES=$master measured "$1" -t2 -c8 -d2s -s kv-get.lua "http://127.0.0.1:$master" -- "$scratch/few" >>"$scratch/readers.$1"
}

# Records the median of the rates and latencies of readers.
middle() { # CASE
  local column
  for column in 1 2 3; do
    cut -d' ' -f"$column" "$scratch/readers.$1" | sort -g | awk '{ v[NR] = $1 } END { printf "%s ", v[int((NR + 1) / 2)] }'
  done
  echo
}

start_filled() { # NAME: a master, and a worker with all values; sets master
  master=$(free_port)
  start_node "$master_jar" "$master" "master$1"
  start_worker_of "$master" "first$1"
  await_spread "$master" 1
  fill "$port" /kv/few/ "$few" 100
  fill "$port" /kv/small/ "$keys" 100
  fill "$port" /kv/large/ "$blobs" 200000
}

join() { # NAME: starts a second worker; sets joined to the time
  local cores
  if [ -n "${JOINER_CORES:-}" ]; then
    # What this shell starts meanwhile inherits them.
    cores=$(taskset -pc $$ | sed 's/.*: //')
    taskset -pc "$JOINER_CORES" $$ >/dev/null
  fi
  start_worker_of "$master" "second$1"
  joined=$(now)
  [ -z "${JOINER_CORES:-}" ] || taskset -pc "$cores" $$ >/dev/null
}

for round in $(seq "$rounds"); do
  say "round $round of $rounds"
  start_filled "quiet$round"
  join "quiet$round"
  await_spread "$master" 2 0.5
  since "$joined" >>"$scratch/result.quiet"
  end_nodes

  start_filled "$round"
  for _ in $(seq 20); do readers warm; done
  rm -f "$scratch"/readers.*
  for _ in $(seq 10); do readers before; done
  join "$round"
  # Asked between two measurements, because the processes that ask would delay the readers.
  until_spread "$master" 2 readers during
  since "$joined" >>"$scratch/result.moved"
  for _ in 1 2 3 4 5; do readers after; done
  for case in before during after; do middle "$case" >>"$scratch/result.$case"; done
  end_nodes
done

# Prints the rate at which half of all slots and bytes moved.
rate() { # CASE
  awk -v seconds="$(median "$1" 1 1 %f)" -v bytes=$((few * 100 + keys * 100 + blobs * 200000)) \
    'BEGIN { printf "%.1f slots and %.1f MB a second", 512 / seconds, bytes / 2e6 / seconds }'
}

# Prints the median of the ratios of p99 to that before the rebalance.
times_before() { # CASE
  paste -d' ' "$scratch/result.$1" "$scratch/result.before" | awk '{ print $3 / $6 }' >"$scratch/result.times"
  summary times 1 1 %.2f
}
{
  echo
  circumstances
  echo "- $rounds clusters: a worker with $keys values of 100 bytes and $blobs of 200 kB, to which a second one comes." \
    "8 connections read $few other values through the master all the while; both workers share one disk${JOINER_CORES:+; the second has cores of its own}"
  echo
  echo "Half of everything has moved after $(summary quiet 1 1 %.1f) s without readers, $(rate quiet), and after" \
    "$(summary moved 1 1 %.1f) s with the readers, $(rate moved)."
  echo
  echo "| readers | GET/s | p50 ms | p99 ms | ratio of p99 |"
  echo "|---|---|---|---|---|"
  for case in before during after; do
    printf '| %s | %s | %s | %s | %s |\n' "$case" "$(summary "$case" 1 1 %.0f)" "$(summary "$case" 2 1000 %.2f)" \
      "$(summary "$case" 3 1000 %.2f)" "$(times_before "$case")"
  done
} | report "Readers during a rebalance"
