#!/usr/bin/env bash
# Compares S3 requests with the same requests to /kv, at the owner of the key and through the master, and with one node
# of Garage that syncs each write. All run in turn, over loopback, and check signatures or tokens. Prints two tables.
# usage: bench/s3.sh     (with the jars built; nothing else should run on the machine)
# ROUNDS (5), SECONDS_EACH (3) and REST (1) are as in run.sh; CONNECTIONS is 32. Before measuring, each kind of work runs
# for WARM (15) seconds. Needs wrk, garage 2, and curl 7.75 or later.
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
need wrk garage curl "$java"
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

each_work_of_garage() {
  local to="http://127.0.0.1:$garage"
  small garage-put "$garage" PUT /bench/small "${of_garage[@]}"
  small garage-get "$garage" GET /bench/small "${of_garage[@]}"
  transfer garage-large-put "${of_garage[@]}" -T "$scratch/100MB" "$to/bench/large"
  transfer garage-large-get "${of_garage[@]}" "$to/bench/large"
}

start_garage() {
  local secret key
  secret=$(cat "$scratch/secret")
  key=GK${secret:0:24}
  garage=$(free_port)
  export GARAGE_CONFIG_FILE=$scratch/garage.toml RUST_LOG=warn
  cat >"$GARAGE_CONFIG_FILE" <<END
metadata_dir = "$scratch/garage/metadata"
data_dir = "$scratch/garage/data"
metadata_fsync = true
data_fsync = true
compression_level = "none"
replication_factor = 1
rpc_bind_addr = "127.0.0.1:$(free_port)"
rpc_secret = "$secret"
[s3_api]
api_bind_addr = "127.0.0.1:$garage"
s3_region = "us-east-1"
END
  start_peer garage "http://127.0.0.1:$garage/" garage server
  {
    garage layout assign --zone one --capacity 100G "$(garage node id --quiet | cut -d @ -f 1)"
    garage layout apply --version 1
    garage key import --yes "$key" "$secret"
    garage bucket create bench
    garage bucket allow --read --write --key "$key" bench
  } >/dev/null
  of_garage=("${signed[@]}" -u "$key:$secret")
}

say "starting KittenFS and Garage"
(umask 077 && od -An -N32 -tx1 /dev/urandom | tr -d ' \n' >"$scratch/secret")
export KITTEN_CLUSTER_SECRET_FILE=$scratch/secret
master=$(free_port)
start_node "$master_jar" "$master" master
worker=$(free_port)
start_node "$worker_jar" "$worker" worker --master "http://127.0.0.1:$master"
until curl -fs -o "$scratch/token" -H "Authorization: Bearer $(cat "$scratch/secret")" \
  -d '{"name": "bench", "rights": ["read", "write"]}' "http://127.0.0.1:$master/tokens"; do sleep 0.1; done
kv=(-H "Authorization: Bearer $(field token)")
signed=(--aws-sigv4 aws:amz:us-east-1:s3 -H "X-Amz-Content-Sha256: UNSIGNED-PAYLOAD")
s3=("${signed[@]}" -u "$(field access_key):$(field secret_key)")
start_garage
for port in "$master" "$worker"; do
  until curl -fs -o /dev/null "${kv[@]}" "http://127.0.0.1:$port/kv/?limit=1"; do sleep 0.1; done
done
printf '%100s' '' >"$scratch/small"
head -c 100000000 /dev/urandom >"$scratch/100MB"

say "warming up"
round=0
seconds=$warm each_work owner "$worker"
seconds=$warm each_work master "$master"
each_work_of_garage
for round in $(seq "$rounds"); do
  say "round $round of $rounds"
  each_work owner "$worker"
  each_work master "$master"
  each_work_of_garage
done
curl -fsS "${s3[@]}" "http://127.0.0.1:$worker/bench/large" | cmp - "$scratch/100MB"

row() { # TITLE WORK
  local node line="| $1 |"
  for node in owner master; do
    line="$line $(median "$node-kv-$2" 1 1 %.0f) | $(median "$node-s3-$2" 1 1 %.0f) | $(ratio "$node-s3-$2" "$node-kv-$2") |"
  done
  echo "$line"
}
row_of_garage() { # TITLE WORK
  echo "| $1 | $(median "garage-$2" 1 1 %.0f) | $(ratio "owner-s3-$2" "garage-$2") |"
}
rows() { # FUNCTION
  "$1" "durable PUT of 100 bytes, requests/s" put
  "$1" "GET of 100 bytes, requests/s" get
  "$1" "PUT of 100 MB, MB/s" large-put
  "$1" "GET of 100 MB, MB/s" large-get
}
{
  echo
  circumstances
  echo "- $rounds rounds of $seconds s a case, in turn, after $warm s of each work; $connections connections for small" \
    "values; median (least–most)"
  echo
  echo "| work | /kv at the owner | S3 | ratio | /kv through the master | S3 | ratio |"
  echo "|---|---|---|---|---|---|---|"
  rows row
  echo
  echo "| work | Garage | ratio of S3 at the owner |"
  echo "|---|---|---|"
  rows row_of_garage
} | report "S3 beside /kv"
