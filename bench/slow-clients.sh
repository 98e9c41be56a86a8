#!/usr/bin/env bash
# Measures the throughput of a worker for usual clients while thousands of slow or idle clients are connected, and prints
# a table.
# usage: bench/slow-clients.sh     (with the jars built; nothing else should run on the machine)
# ROUNDS (5) and SECONDS_EACH (4) are as in table.sh. IDLE (10000) clients do nothing, READERS (1000) read a value of
# 100 MB at 1 kB/s, and WRITERS (500) send a value of 1 MB at 1 kB/s. HEAP (128m) is the heap of the worker.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
rounds=${ROUNDS:-5}
seconds=${SECONDS_EACH:-4}
idle=${IDLE:-10000}
readers=${READERS:-1000}
writers=${WRITERS:-500}
heap=${HEAP:-128m}
JAVA_OPTS="@$root/scripts/java.options -Xmx$heap"
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
need_jars "$worker_jar" "$master_jar"
need wrk curl "$java"
# For each reader the worker has a connection and the file open.
ulimit -n "$((idle + 2 * readers + writers + 2000))" || { echo "error: the limit for open files is too low (ulimit -n)" >&2; exit 1; }
cd "$bench" # the Lua files load each other from here

say "starting the nodes"
master=$(free_port)
start_node "$master_jar" "$master" master
start_worker_of "$master" worker
worker_pid=$pid
until curl -fs "http://127.0.0.1:$master/kv/?limit=1" >/dev/null; do sleep 0.1; done
seq -f /kv/few/%g 2000 >"$scratch/paths"
sed "s|.*|url = \"http://127.0.0.1:$port&\"|" "$scratch/paths" |
  curl -fs -X PUT --data-binary "$(printf '%100s' '')" -K - >/dev/null
head -c 100000000 /dev/urandom | curl -fsS -o /dev/null -T - "http://127.0.0.1:$port/kv/large"

usual() { # WHEN
  measured "get-$1" -t2 -c32 -d"${seconds}s" -s kv-get.lua "http://127.0.0.1:$port" -- "$scratch/paths" >>"$scratch/result.get-$1"
  measured "put-$1" -t2 -c32 -d"${seconds}s" -s kv-put.lua "http://127.0.0.1:$port" -- "$scratch/paths" >>"$scratch/result.put-$1"
  curl -fsS -o /dev/null -m 10 -w '%{time_total}\n' "http://127.0.0.1:$port/local/slots" >>"$scratch/result.route-$1"
}

for _ in 1 2 3 4 5; do usual first; done # only to warm up
for round in $(seq "$rounds"); do
  say "round $round of $rounds"
  usual without
  coproc "$java" "$bench/SlowClients.java" "$port" "$idle" "$readers" "$writers"
  pids="$pids $COPROC_PID"
  read -r _ <&"${COPROC[0]}"
  sleep 10 # the systems of both sides take megabytes for each reader at first
  usual beside
  awk '/^RssAnon/ { print $2 / 1000 }' "/proc/$worker_pid/status" >>"$scratch/result.memory"
  echo >&"${COPROC[1]}"
  read -r left <&"${COPROC[0]}"
  say "still connected: $left"
  wait "$COPROC_PID" || true
  sleep 2
done

row() { # TITLE CASE
  echo "| $1 | $(summary "$2-without" 1 1 %.0f) | $(summary "$2-beside" 1 1 %.0f) | $(ratio "$2-beside" "$2-without") |"
}
{
  echo
  circumstances
  echo "- a worker with a heap of $heap; $rounds rounds of $seconds s a case, 32 connections, median (least–most). Beside:" \
    "$idle connections that do nothing, $readers clients that take 1 kB/s of a value of 100 MB, and $writers that send" \
    "1 kB/s of a value of 1 MB"
  echo
  echo "| requests/s, values of 100 bytes | alone | beside slow clients | ratio |"
  echo "|---|---|---|---|"
  row "GET" get
  row "durable PUT" put
  echo
  echo "A route for operators answers in $(summary route-beside 1 0.001 %.0f) ms beside them," \
    "$(summary route-without 1 0.001 %.0f) ms without; the worker's memory (RssAnon) is $(summary memory 1 1 %.0f) MB."
} | report "Beside slow clients"
