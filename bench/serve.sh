#!/usr/bin/env bash
# Compares the address that kittenfs serve prints with the port of its worker, in turn, over loopback. Prints a table.
# usage: bench/serve.sh     (with the jars built; nothing else should run on the machine)
# ROUNDS (30) of SECONDS_EACH (1) follow WARM (15) seconds of each work at each port; CONNECTIONS is 32. Needs wrk.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
rounds=${ROUNDS:-30}
seconds=${SECONDS_EACH:-1}
connections=${CONNECTIONS:-32}
warm=${WARM:-15}
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
jar=$root/app/target/kittenfs.jar
need_jars "$jar"
need wrk curl "$java"
cd "$bench" # the Lua files load each other from here

port=$(free_port)
serve=http://127.0.0.1:$port
# shellcheck disable=SC2086
start_peer serve "$serve/health" "$java" ${JAVA_OPTS-"@$root/scripts/java.options"} -jar "$jar" serve "$scratch/data" \
  --port "$port"
await_ready "$port"
# shellcheck disable=SC2034  # used by its name
worker=$(curl -fsS "$serve/workers" | sed 's/.*"url":"\([^"]*\)".*/\1/')
hold_keys "$port"
some_keys get | sed 's|^|/kv/|' >"$scratch/paths"

load() { # WORK NODE SECONDS
  measured "$1-$2" -t1 -c"$connections" -d"$3s" --timeout 30s -s "kv-$1.lua" "${!2}" -- "$scratch/paths"
}

for work in get put; do
  say "$work"
  for node in serve worker; do load "$work" "$node" "$warm" >/dev/null; done
  for round in $(seq "$rounds"); do
    order="serve worker"
    [ $((round % 2)) -eq 0 ] || order="worker serve"
    for node in $order; do load "$work" "$node" "$seconds" >>"$scratch/result.$work-$node"; done
  done
done

row() { # TITLE WORK
  echo "| $1 | $(summary "$2-serve" 1 1 %.0f) | $(summary "$2-worker" 1 1 %.0f) | $(ratio "$2-serve" "$2-worker") |"
}
{
  echo
  circumstances
  echo "- $rounds rounds of $seconds s a case, in turn; $connections connections; median (least–most)"
  echo
  echo "| requests/s, values of 100 bytes | at the address of serve | at its worker | ratio |"
  echo "|---|---|---|---|"
  row GET get
  row "durable PUT" put
} | report "One process"
