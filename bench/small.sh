#!/usr/bin/env bash
# Compares what this clone and another one need: memory, processor time at rest, and time for commands and small requests.
# usage: bench/small.sh OTHER_KITTENFS [rest] [load] [network] [requests] [tokens]   (all by default; nothing else should run)
# OTHER_KITTENFS is the file kittenfs of the other clone. ROUNDS (6) and WARM (10) apply to requests, THOUSANDS (1000) to load.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
# shellcheck source=bench/servers.sh
. "$bench/servers.sh"
declare -A commands=([other]=$(realpath "$1") [this]=$root/kittenfs) processes ports
need wrk curl
cd "$bench"

private_mib() { awk '/^RssAnon/ { printf "%.0f\n", $2 / 1024 }' "/proc/$1/status"; } # PID

start() { # BUILD NAME [FLAG...]
  KITTENFS=${commands[$1]} start_kittenfs 1 "${@:3}"
  processes[$1-$2]=$kittenfs_pid ports[$1-$2]=$kittenfs
}

ask() { curl -fsS -u ":$secret" "$scheme://127.0.0.1:$1" "${@:2}"; } # PORT/TARGET [OPTION...]

fill() { # PORT THOUSANDS
  local n
  for n in $(seq "$2"); do
    seq -f "{\"put\": \"many/$n-%g\", \"value\": \"$(printf %0100d 0)\"}" 1000 | ask "$1/kv:batch" --data-binary @- >/dev/null
  done
}

rest() {
  local name
  local -A before
  for name in other this; do start $name 1 && start $name 12 "$scratch/$name"-{2..12} --replicas 1; done
  sleep 100
  for name in {other,this}-{1,12}; do before[$name]=$(used "${processes[$name]}"); done
  sleep 30
  for name in {other,this}-{1,12}; do
    echo "at rest, $name disks: $(private_mib "${processes[$name]}") MiB," \
      "$(awk "BEGIN { printf \"%.1f\", $(($(used "${processes[$name]}") - before[$name])) / 30 }") % of a core"
  done
}

load() {
  local name pid port
  for name in ${BUILDS:-this other}; do
    start "$name" load
    pid=$kittenfs_pid port=$kittenfs
    while private_mib "$pid"; do sleep 0.5; done >"$scratch/memory-$name" 2>/dev/null &
    fill "$port" "${THOUSANDS:-1000}"
    [ "$(ask "$port/kv?prefix=many/" -H 'Accept: application/x-ndjson' | wc -l)" -eq $((${THOUSANDS:-1000} * 1000)) ]
    ask "$port/kv?prefix=many/" -X DELETE >/dev/null
    { sleep 120 && echo "load, $name: at most $(sort -n "$scratch/memory-$name" | tail -n 1) MiB, two minutes later $(private_mib "$pid")"; } &
  done
  wait $!
}

loopback_bytes() { awk '/^ *lo:/ { print $2 }' /proc/net/dev; }

network() {
  local name disks port before
  for name in ${BUILDS:-this other}; do
    for disks in 1 4; do
      for port in 21000 22000 23000; do
        # shellcheck disable=SC2046 # the directories
        KITTEN_CLUSTER_SECRET=$secret "${commands[$name]}" serve $(seq -f "$scratch/$name-$disks-$port-%g" $disks) --port $port \
          --zone $port --plain-http --join 127.0.0.1:21000,127.0.0.1:22000,127.0.0.1:23000 >"$scratch/$port.log" 2>&1 &
        pids="$pids $!"
      done
      timeout 400 sh -c "until curl -fs -u :$secret 127.0.0.1:21000/problems | grep -qFx '[]'; do sleep 2; done"
      sleep 10
      before=$(loopback_bytes)
      sleep 10
      echo "three idle machines with $disks disks, $name: $((($(loopback_bytes) - before) / 10000)) kB/s"
      end_nodes
    done
  done
}

each_case() { # NAME SECONDS
  local name case begun options
  for case in s3-put s3-get kv-put kv-get large-put large-get list; do
    for name in $(in_turn other this); do
      settle "${processes[other-tls]}" "${processes[this-tls]}"
      case $case in
        s3-put) options=(-c32 -s kv-put.lua -- "$scratch/$name.PUT" "$scratch/4K") ;;
        s3-get) options=(-c32 -s kv-get.lua -- "$scratch/$name.GET") ;;
        kv-put) options=(-c32 -H "Authorization: Bearer $secret" -s kv-put.lua -- "$scratch/keys") ;;
        kv-get) options=(-c32 -H "Authorization: Bearer $secret" -s kv-get.lua -- "$scratch/stored") ;;
        large-put) options=(-c8 -H "Authorization: Bearer $secret" -s kv-put.lua -- "$scratch/large" "$scratch/4M") ;;
        large-get) options=(-c8 -H "Authorization: Bearer $secret" -s kv-get.lua -- "$scratch/large") ;;
        list) options=(-c2 -s kv-get.lua -- "$scratch/$name.list") ;;
      esac
      NODES=${ports[$name-tls]} measured $case -t2 -d"$2s" --timeout 10s "https://127.0.0.1:${ports[$name-tls]}" "${options[@]}" >>"$scratch/result.$1-$case-$name"
    done
  done
  for name in $(in_turn other this); do
    begun=$(now)
    KITTEN_URL=http://127.0.0.1:${ports[this-ls]} KITTEN_TOKEN=$secret "${commands[$name]}" ls
    since "$begun" >>"$scratch/result.$1-ls-$name"
  done
}

requests() {
  local name method case round
  start this ls
  use_tls
  head -c 4096 /dev/urandom >"$scratch/4K"
  head -c 4M /dev/urandom >"$scratch/4M"
  seq -f /kv/large/%g 8 >"$scratch/large"
  seq -f /kv/many/1-%g 100 999 >"$scratch/stored"
  seq -f /kv/small/%04g 2000 >"$scratch/keys"
  for name in other this; do
    start $name tls
    fill "$kittenfs" 20
    ask "$kittenfs/kv/large/[1-8]" -T "$scratch/4M" >/dev/null
    ask "$kittenfs/kv/bench/[001-400]" -T "$scratch/4K" >/dev/null
    for method in PUT GET; do seq -f "$method 127.0.0.1:$kittenfs /bench/%03g" 400 | presign | sed 's/.* //' >"$scratch/$name.$method"; done
    echo "GET 127.0.0.1:$kittenfs /many" | presign | sed 's/.* //' >"$scratch/$name.list"
  done
  each_case warming "${WARM:-10}"
  for round in $(seq "${ROUNDS:-6}"); do each_case warm 2; done
  for case in s3-put s3-get kv-put kv-get large-put large-get list ls; do
    echo "$case: $(median "warm-$case-this" 1 1 %.2f), to the other $(ratio "warm-$case-this" "warm-$case-other")"
  done
  scheme=http
}

statements() { # EFFECT RESOURCE_FORMAT COUNT
  seq -s , -f "{\"Effect\": \"$1\", \"Action\": \"s3:GetObject\", \"Resource\": \"arn:aws:s3:::$2\"}" "$3" -1 1
}

# Small reads with a plain token, with one whose last grant of 100 fits, with a policy of 100 statements, and with a session.
tokens() {
  local name round
  local -A sent
  use_tls
  start this tokens
  fill "$kittenfs" 1
  seq -f /kv/many/1-%g 100 999 >"$scratch/stored"
  token_in() { sed 's/.*"token": *"\([^"]*\)".*/\1/'; }
  sent[plain]=$(ask "$kittenfs/tokens" -d '{"name": "plain", "rights": ["read"]}' | token_in)
  sent[grants]=$(ask "$kittenfs/tokens" -d "{\"name\": \"grants\", \"grants\": [$(
    seq -s , -f '{"prefix": "many/%g/", "actions": ["get"]}' 100 -1 2
  ), {\"prefix\": \"many/\", \"actions\": [\"get\"]}]}" | token_in)
  curl -fsS --aws-sigv4 aws:amz:us-east-1:s3 -u "$access_key:$secret" -H "x-amz-content-sha256: UNSIGNED-PAYLOAD" -X PUT \
    "https://127.0.0.1:$kittenfs/minio/admin/v3/add-canned-policy?name=long" -d "{\"Statement\": [$(
      statements Deny 'many/%g-secret/*' 20
    ), $(statements Allow 'team-*/%g/*' 20), $(statements Allow 'many/%g-*' 60)]}"
  sent[policy]=$(ask "$kittenfs/tokens" -d '{"name": "policy", "policies": ["long"]}' | token_in)
  sent[session]=$(secret=${sent[plain]} ask "$kittenfs/ui/login/session" -X POST | token_in)
  for round in warming warming warming $(seq "${ROUNDS:-6}" | sed 's/.*/warm/'); do
    for name in plain grants policy session; do
      NODES=$kittenfs measured $name -t1 -d2s -c32 "https://127.0.0.1:$kittenfs" -H "Authorization: Bearer ${sent[$name]}" \
        -s kv-get.lua -- "$scratch/stored" >>"$scratch/result.$round-$name"
    done
  done
  for name in grants policy session; do echo "$name, to a plain token: $(ratio "warm-$name" warm-plain)"; done
  scheme=http
}

shift
[ $# -gt 0 ] || set -- rest load network requests tokens
for part in "$@"; do
  "$part"
  end_nodes
done
circumstances
