#!/usr/bin/env bash
# Compares KittenFS with three copies and etcd with three members, in turn, over loopback, and prints a table. Both
# acknowledge a write when a majority has it on disk, and their reads are linearizable.
# usage: bench/copies.sh     (with the jars built; nothing else should run on the machine)
# ROUNDS (5), SECONDS_EACH (5) and REST (1) are as in run.sh; CONNECTIONS ("1 32 128") are the cases. Before measuring,
# each kind of work of KittenFS runs for WARM (40) seconds with the most connections, after which no figure rises any further.
# WORKER_FLAGS are passed to every worker; for KEYS and KEPT, see lib.sh. Needs wrk and etcd.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
rounds=${ROUNDS:-5}
seconds=${SECONDS_EACH:-5}
rest=${REST:-1}
connections=${CONNECTIONS:-1 32 128}
warm=${WARM:-40}
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
need_jars "$worker_jar" "$master_jar"
need wrk curl openssl etcd "$java"
cd "$bench" # the Lua files load each other from here

# --- etcd: three members; requests go to the leader.
start_etcd() {
  local number cluster="" port
  declare -a client peer
  for number in 0 1 2; do
    client[number]=$(free_port)
    peer[number]=$(free_port)
    cluster="$cluster${cluster:+,}e$number=http://127.0.0.1:${peer[number]}"
  done
  for number in 0 1 2; do
    etcd --name "e$number" --data-dir "$scratch/etcd$number" --logger zap --log-level error \
      --listen-client-urls "http://127.0.0.1:${client[number]}" \
      --advertise-client-urls "http://127.0.0.1:${client[number]}" \
      --listen-peer-urls "http://127.0.0.1:${peer[number]}" \
      --initial-advertise-peer-urls "http://127.0.0.1:${peer[number]}" \
      --initial-cluster "$cluster" >>"$scratch/etcd$number.log" 2>&1 &
    pids="$pids $!"
  done
  for number in 0 1 2; do
    until curl -fs "http://127.0.0.1:${client[number]}/health" | grep -q true; do sleep 0.1; done
  done
  for number in 0 1 2; do
    port=${client[number]}
    if curl -fs -X POST -d '{}' "http://127.0.0.1:$port/v3/maintenance/status" |
      tr -d '"' | awk -F'[:,{}]' '{ for (i = 1; i < NF; i++) { if ($i == "member_id") me = $(i + 1); if ($i == "leader") leader = $(i + 1) } }
        END { exit me != leader }'; then
      etcd=$port
    fi
  done
  [ -n "${etcd:-}" ] || { echo "error: etcd has no leader" >&2; exit 1; }
}

# --- KittenFS: three workers; each leads a group and gets the requests for its keys.
start_kitten() {
  local port number
  master=$(free_port)
  start_node "$master_jar" "$master" master --replicas 3
  workers=""
  for number in 0 1 2; do
    start_worker_of "$master" "worker$number"
    workers="$workers${workers:+ }$port"
  done
  read -r first _ <<<"$workers"
  until leaders | sort -u | tr '\n' ' ' | grep -q '^0 1 2 $'; do sleep 0.2; done
  leaders >"$scratch/leaders"
  hold_keys "$first"
  share_keys get
  share_keys put
}

# Writes a file for each worker with the paths of the keys that its group owns.
share_keys() { # get|put
  local key hash file
  declare -a leader
  mapfile -t leader <"$scratch/leaders"
  mkdir -p "$scratch/$1/many" # a file for each, since openssl is then started once
  for key in $(some_keys "$1"); do printf %s "$key" >"$scratch/$1/$key"; done
  find "$scratch/$1" -type f -exec openssl dgst -sha512-256 -r {} + >"$scratch/hashes"
  while read -r hash file; do
    echo "/kv/many/${file##*/}" >>"$scratch/$1${leader[$((16#${hash:0:3} >> 2))]}"
  done <"$scratch/hashes"
}

leaders() { # the leading worker of each slot, one per line
  curl -fs "http://127.0.0.1:$master/map" | sed 's/.*"slots":\[\([^]]*\)\].*/\1/' | tr ',' '\n'
}

run() { # CASE CONNECTIONS URL SCRIPT ARGUMENTS...
  local line threads=3
  [ "$2" -ge 3 ] || threads=1
  case $round-$1 in 0-etcd-*) local seconds=1 ;; esac
  sleep "$rest"
  line=$(measured "$1" -t"$threads" -c"$2" -d"${seconds}s" --timeout 10s -s "$4" "$3" -- "${@:5}")
  [ "$round" -eq 0 ] || echo "$line" >>"$scratch/result.$1"
}

each_work() { # CONNECTIONS
  run "etcd-put-$1" "$1" "http://127.0.0.1:$etcd" etcd.lua put
  run "one-put-$1" "$1" "http://127.0.0.1:$first" kv-put.lua "$scratch/put0"
  NODES=$workers run "three-put-$1" "$1" "http://127.0.0.1:$first" kv-put.lua "$scratch"/put{0,1,2}
  run "etcd-get-$1" "$1" "http://127.0.0.1:$etcd" etcd.lua range
  run "one-get-$1" "$1" "http://127.0.0.1:$first" kv-get.lua "$scratch/get0"
  NODES=$workers run "three-get-$1" "$1" "http://127.0.0.1:$first" kv-get.lua "$scratch"/get{0,1,2}
}

say "starting etcd and KittenFS"
start_etcd
start_kitten

say "warming up"
round=0
seconds=$warm each_work "${connections##* }"
for round in $(seq "$rounds"); do
  say "round $round of $rounds"
  for c in $connections; do each_work "$c"; done
done

row() { # TITLE WORK CONNECTIONS
  printf '| %s | %s | %s | %s | %s | %s | %s |\n' "$1" "$3" "$(summary "etcd-$2-$3" 1 1 %.0f)" \
    "$(summary "one-$2-$3" 1 1 %.0f)" "$(ratio "one-$2-$3" "etcd-$2-$3")" \
    "$(summary "three-$2-$3" 1 1 %.0f)" "$(ratio "three-$2-$3" "etcd-$2-$3")"
}
{
  echo
  circumstances
  echo "- $rounds rounds of $seconds s a case, in turn, after $warm s of each work of KittenFS; requests a second, values of 100 bytes,"
  echo "  median (least–most); etcd $(etcd --version | sed -n 's/etcd Version: //p') by its HTTP gateway, its leader asked"
  echo "- one group: all requests go to one group, as with --max-groups 1. Three groups: each leader is asked for its own keys"
  echo
  echo "| work | connections | etcd | one group | ratio to etcd | three groups | ratio to etcd |"
  echo "|---|---|---|---|---|---|---|"
  for c in $connections; do row "PUT, on the disks of a majority" put "$c"; done
  for c in $connections; do row "GET, linearizable" get "$c"; done
} | report "Three copies"
