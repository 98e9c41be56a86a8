#!/usr/bin/env bash
# Measures reads with ?wait= at kittenfs serve: how soon they are answered, beside a watch of etcd, and the memory of
# 10,000 of them beside a stream that nobody reads.
# usage: bench/waiters.sh [delay] [memory]     (both by default; needs wrk and etcd)
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
# shellcheck source=bench/servers.sh
. "$bench/servers.sh"
need wrk curl etcd "$java"
cd "$bench" # the Lua files load each other from here

delay() {
  start_etcd
  start_kittenfs 3
  printf '| ms: median, p99 | from the answer to the PUT | from its request |\n|---|---|---|\n'
  "$java" -XX:TieredStopAtLevel=1 -cp "$root/app/target/kittenfs.jar" WakeUps.java "$secret" "$kittenfs" "$etcd" 1000
}

memory() {
  local count=10000 token="Authorization: Bearer $secret" node rate heap answered
  ulimit -n $((7 * count)) # a node lets 15 requests wait for each 100 files
  JAVA_OPTS="@$root/scripts/java.options -Xmx128m" start_kittenfs 1
  node=$!
  exec 3< <(exec "$java" ManyWaiters.java "$secret" "$kittenfs" $count)
  pids="$pids $!"
  read -r _ <&3
  seq -f /kv/many/%g 100000 >"$scratch/keys"
  rate=$(measured writes -t1 -c32 -d30s --timeout 10s -H "$token" -s kv-put.lua "http://127.0.0.1:$kittenfs" -- "$scratch/keys")
  heap=$("${java%java}jcmd" "$node" GC.class_histogram | awk '/^Total/ { printf "%.0f", $3 / 1e6 }')
  curl -fsS --fail-early --no-progress-meter -Z -H "$token" -X PUT -d meow "http://127.0.0.1:$kittenfs/kv/awaited/[1-$count]" >/dev/null
  read -r answered <&3
  echo "$heap MB of the heap in use after 30 s of ${rate%% *} PUTs a second; then $answered of $count waiters got their value"
  [ "$answered" = $count ]
}

[ $# -gt 0 ] || set -- delay memory
circumstances
for part in "$@"; do
  case $part in
    delay) delay ;;
    memory) memory ;;
    *) echo "error: the parts are delay and memory" >&2 && exit 2 ;;
  esac
  end_nodes
done
