#!/usr/bin/env bash
# Compares small GETs and PUTs of two builds in turn: at the worker that has the keys, and forwarded by its master.
# usage: bench/against.sh EARLIER_JAR [JAR]     (each a kittenfs.jar; ROUNDS is 7, WARM 12 seconds for each case)
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
declare -A jars=([earlier]=$(realpath "$1") [now]=$(realpath "${2:-$root/app/target/kittenfs.jar}")) ports
need wrk curl
cd "$bench"
seq -f /kv/many/%g 500 >"$scratch/keys"

for build in earlier now; do
  master=$(free_port) worker=$(free_port)
  node=("$java" "@$root/scripts/java.options" -jar "${jars[$build]}")
  start_peer "$build-master" "http://127.0.0.1:$master/" "${node[@]}" master --port "$master" --data "$scratch/$master" --new-cluster
  start_peer "$build-worker" "http://127.0.0.1:$worker/" "${node[@]}" worker --port "$worker" --data "$scratch/$worker" --master "127.0.0.1:$master"
  curl -fs --retry 30 --retry-delay 1 -o /dev/null "http://127.0.0.1:$master/ready"
  ports+=(["local-$build"]=$worker ["forwarded-$build"]=$master)
done

round() { # NAME SECONDS
  local way method build
  for way in local forwarded; do
    for method in put get; do
      for build in earlier now; do
        NODES=${ports[$way-$build]} measured "$way $method" -t1 -c32 -d"$2s" -s "kv-$method.lua" \
          "http://127.0.0.1:${ports[$way-$build]}" -- "$scratch/keys" >>"$scratch/result.$1-$way-$method-$build"
      done
    done
  done
}

round warming "${WARM:-12}"
for _ in $(seq "${ROUNDS:-7}"); do round warm 1; done
for case in {local,forwarded}-{get,put}; do
  echo "$case: $(median "warm-$case-now" 1 1 %.0f) a second, ratio $(ratio "warm-$case-now" "warm-$case-earlier")"
done
