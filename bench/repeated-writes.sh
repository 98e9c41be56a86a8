#!/usr/bin/env bash
# Sends conditional S3 writes to a master and its worker, repeats them at random, and checks that each counts once.
# usage: bench/repeated-writes.sh     (with the jars built)
# WRITES (1000000) is their number.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
need_jars "$worker_jar" "$master_jar"
need curl "$java"

master=$(free_port)
start_node "$master_jar" "$master" master
start_worker_of "$master" worker
until curl -fs -o /dev/null "http://127.0.0.1:$master/kv/?limit=1"; do sleep 0.1; done
begin=$(now)
"$java" "$bench/RepeatedWrites.java" "${WRITES:-1000000}" "$master" "$port"
say "$(since "$begin") seconds"
