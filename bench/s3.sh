#!/usr/bin/env bash
# Compares S3 requests with the same requests to /kv, in turn, at the owner of the key and through the master, over
# loopback, and prints a table. The cluster has a secret, so that signatures and tokens are checked.
# usage: bench/s3.sh     (with the jars built; nothing else should run on the machine)
# ROUNDS (5), SECONDS_EACH (3) and REST (1) are as in run.sh; CONNECTIONS is 32. Before measuring, each kind of work runs
# for WARM (15) seconds. Needs wrk, and curl 7.75 or later.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
rounds=${ROUNDS:-5}
seconds=${SECONDS_EACH:-3}
rest=${REST:-1}
connections=${CONNECTIONS:-32}
warm=${WARM:-15}
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
need_jars "$worker_jar" "$master_jar"
need wrk curl "$java"
cd "$bench" # the Lua files load each other from here

field() { sed -n "s/.*\"$1\":\"\([^\"]*\)\".*/\1/p" "$scratch/token"; } # NAME

# Sends the same small request again and again, with the credentials that curl sent once.
small() { # CASE PORT METHOD PATH CURL_ARGUMENTS...
  local line script="kv-get.lua" fields=() body=()
  [ "$3" = GET ] || { script="kv-put.lua" && body=(-T "$scratch/small"); }
  curl -fsv -o /dev/null ${body[@]+"${body[@]}"} "${@:5}" "http://127.0.0.1:$2$4" 2>"$scratch/sent"
  while read -r line; do
    fields+=(-H "$line")
  done < <(tr -d '\r' <"$scratch/sent" | grep -i -e '^> Authorization:' -e '^> X-Amz-' | cut -c 3-)
  echo "$4" >"$scratch/path"
  sleep "$rest"
  line=$(measured "$1" -t2 -c"$connections" -d"${seconds}s" -s "$script" "${fields[@]}" "http://127.0.0.1:$2" \
    -- "$scratch/path")
  [ "$round" -eq 0 ] || echo "$line" >>"$scratch/result.$1"
}

each_work() { # NODE PORT
  local to="http://127.0.0.1:$2"
  small "$1-kv-put" "$2" PUT /kv/bench/small "${kv[@]}"
  small "$1-s3-put" "$2" PUT /bench/small "${s3[@]}"
  small "$1-kv-get" "$2" GET /kv/bench/small "${kv[@]}"
  small "$1-s3-get" "$2" GET /bench/small "${s3[@]}"
  transfer "$1-kv-large-put" "${kv[@]}" -T "$scratch/100MB" "$to/kv/bench/large"
  transfer "$1-s3-large-put" "${s3[@]}" -T "$scratch/100MB" "$to/bench/large"
  transfer "$1-kv-large-get" "${kv[@]}" "$to/kv/bench/large"
  transfer "$1-s3-large-get" "${s3[@]}" "$to/bench/large"
}

say "starting KittenFS"
(umask 077 && od -An -N32 -tx1 /dev/urandom | tr -d ' \n' >"$scratch/secret")
export KITTEN_CLUSTER_SECRET_FILE=$scratch/secret
master=$(free_port)
start_node "$master_jar" "$master" master
worker=$(free_port)
start_node "$worker_jar" "$worker" worker --master "http://127.0.0.1:$master"
until curl -fs -o "$scratch/token" -H "Authorization: Bearer $(cat "$scratch/secret")" \
  -d '{"name": "bench", "rights": ["read", "write"]}' "http://127.0.0.1:$master/tokens"; do sleep 0.1; done
kv=(-H "Authorization: Bearer $(field token)")
s3=(--aws-sigv4 aws:amz:us-east-1:s3 -u "$(field access_key):$(field secret_key)"
  -H "X-Amz-Content-Sha256: UNSIGNED-PAYLOAD")
for port in "$master" "$worker"; do
  until curl -fs -o /dev/null "${kv[@]}" "http://127.0.0.1:$port/kv/?limit=1"; do sleep 0.1; done
done
printf '%100s' '' >"$scratch/small"
head -c 100000000 /dev/urandom >"$scratch/100MB"

say "warming up"
round=0
seconds=$warm each_work owner "$worker"
seconds=$warm each_work master "$master"
for round in $(seq "$rounds"); do
  say "round $round of $rounds"
  each_work owner "$worker"
  each_work master "$master"
done
curl -fsS "${s3[@]}" "http://127.0.0.1:$worker/bench/large" | cmp - "$scratch/100MB"

row() { # TITLE WORK
  local node line="| $1 |"
  for node in owner master; do
    line="$line $(median "$node-kv-$2" 1 1 %.0f) | $(median "$node-s3-$2" 1 1 %.0f) | $(ratio "$node-s3-$2" "$node-kv-$2") |"
  done
  echo "$line"
}
{
  echo
  circumstances
  echo "- $rounds rounds of $seconds s a case, in turn, after $warm s of each work; $connections connections for small" \
    "values; median (least–most)"
  echo
  echo "| work | /kv at the owner | S3 | ratio | /kv through the master | S3 | ratio |"
  echo "|---|---|---|---|---|---|---|"
  row "durable PUT of 100 bytes, requests/s" put
  row "GET of 100 bytes, requests/s" get
  row "PUT of 100 MB, MB/s" large-put
  row "GET of 100 MB, MB/s" large-get
} | report "S3 beside /kv"
