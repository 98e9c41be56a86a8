#!/usr/bin/env bash
# Measures kittenfs serve beside other programs, in turn, and prints the table of docs/performance.md.
# usage: bench/table.sh [keys] [s3] [large] [disks] [copies] [lines]     (all by default, in 40 minutes; nothing else should run on the machine)
# ROUNDS (3) is the number of repetitions, SECONDS_EACH (2) the duration of one, WARM (20) that of the load before.
# OTHER, the file kittenfs of another clone, adds that build to each row but those of lines.
# Needs wrk, rclone, nginx, webdis, redis-server, minio, weed and etcd; for lines, see lines.sh.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
rounds=${ROUNDS:-3}
seconds=${SECONDS_EACH:-2}
warm=${WARM:-20}
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
# shellcheck source=bench/servers.sh
. "$bench/servers.sh"
need wrk curl openssl rclone nginx webdis redis-server minio weed etcd "$java"
builds=(kittenfs)
[ -z "${OTHER:-}" ] || builds=(other kittenfs) OTHER=$(realpath "$OTHER")
cd "$bench" # the Lua files load each other from here
seq -f /kv/many/%g 2000 >"$scratch/keys"

# Divides the connections among the addresses of a program.
run() { # CASE PROGRAM CONNECTIONS SCRIPT ARGUMENT...
  local ports threads token=()
  read -r -a ports <<<"${!2}"
  threads=$((${#ports[@]} == 1 ? 2 : ${#ports[@]}))
  [ "$5" != "$scratch/keys" ] || token=(-H "Authorization: Bearer $secret")
  sync
  NODES=${!2} measured "$1 of $2" -t$(($3 < threads ? $3 : threads)) -c"$3" -d"${seconds}s" --timeout 10s "${token[@]}" \
    -s "$4" "$scheme://127.0.0.1:${ports[0]}" -- "${@:5}" >>"$scratch/result.$1-$2"
}

start_builds() { # MACHINES [FLAG...]
  if [ -n "${OTHER:-}" ]; then
    KITTENFS=$OTHER case_prefix=other- start_kittenfs "$@"
    other=$kittenfs other_pid=$kittenfs_pid
  fi
  start_kittenfs "$@"
}

# Calls a function with each build as its PROGRAM.
each_build() { # FUNCTION CASE ARGUMENT...
  local build
  for build in $(in_turn "${builds[@]}"); do
    [ -z "${OTHER:-}" ] || settle "$kittenfs_pid" "$other_pid"
    "$1" "$2" "$build" "${@:3}"
  done
}

store() { # PORT PATHS FILE [CURL_ARGUMENT...]
  sed "s|.*|url = \"$scheme://127.0.0.1:$1&\"|" "$2" |
    curl -fsS --fail-early --retry 9 -X PUT -H 'Content-Type: application/octet-stream' --data-binary "@$3" "${@:4}" -K - >/dev/null
}

row() { # TITLE CASE PROGRAM...
  local name others="" ratios=""
  for name in "${@:3}" ${OTHER:+other}; do
    others+="${others:+; }$name $(median "$2-${name,,}" 1 1 %.0f)"
    ratios+="${ratios:+; }$(ratio "$2-kittenfs" "$2-${name,,}")"
  done
  echo "| $1 | $(median "$2-kittenfs" 1 1 %.0f) | $others | $ratios |"
}

# Readers get the keys that were stored before.
small_values() { # CASE
  local port
  each_build run "$1-put" 32 kv-put.lua "$scratch/keys"
  seconds=2 run "$1-put" webdis 32 kv-put.lua "$scratch/sets"
  for port in $kittenfs ${other:-}; do
    store "$port" "$scratch/keys" "$scratch/100" -H "Authorization: Bearer $secret" -Z --no-progress-meter
  done
  each_build run "$1-get" 32 kv-get.lua "$scratch/keys"
  seconds=2 run "$1-get" nginx 32 kv-get.lua "$scratch/files"
}

keys() {
  start_nginx
  start_webdis
  head -c 100 /dev/urandom >"$scratch/100"
  seq -f /files/%g 2000 >"$scratch/files"
  seq -f /SET/%g 2000 >"$scratch/sets"
  store "$nginx" "$scratch/files" "$scratch/100"
  for round in $(seq "$rounds"); do
    [ "$round" = 1 ] || kill "$kittenfs_pid" ${OTHER:+"$other_pid"}
    start_builds 1
    seconds=5 small_values cold
  done
  seconds=$warm small_values warming
  for round in $(seq "$rounds"); do small_values warm; done
  note_memory load-1-http
  row "GET, the first five seconds" cold-get nginx
  row "GET" warm-get nginx
  row "durable PUT, the first five seconds" cold-put webdis
  row "durable PUT" warm-put webdis
}

# Their paths have one length: over TLS, wrk may continue a request with the rest of another.
declare -A objects=([4K]=400 [256K]=100 [4M]=16) connections=([4K]=32 [256K]=16 [4M]=8)

prepare_bucket() { # PROGRAM
  local size method
  {
    echo "PUT 127.0.0.1:${!1} /bench"
    for size in "${sizes[@]}"; do
      for method in PUT GET; do seq -f "$method 127.0.0.1:${!1} /bench/$size/%03g" "${objects[$size]}"; done
    done
  } | presign >"$scratch/signed"
  store "${!1}" <(sed -n '1s/.* //p' "$scratch/signed") /dev/null
  for size in "${sizes[@]}"; do
    for method in PUT GET; do sed -n "\|^$method .*/$size/|s/.* //p" "$scratch/signed" >"$scratch/$1.$method.$size"; done
    store "${!1}" "$scratch/$1.PUT.$size" "$scratch/$size"
  done
}

put_and_get() { # CASE PROGRAM SIZE
  run "$1-PUT-$3" "$2" "${connections[$3]}" kv-put.lua "$scratch/$2.PUT.$3" "$scratch/$3"
  run "$1-GET-$3" "$2" "${connections[$3]}" kv-get.lua "$scratch/$2.GET.$3"
}

# Notes how many units rclone copies in a second, and the server's processor time in ms.
copy_by_rclone() { # CASE PROGRAM UNITS RCLONE_ARGUMENT...
  local begin before process=$2_pid
  sync
  begin=$(now) before=$(used "${!process}")
  env -u AWS_CA_BUNDLE AWS_EC2_METADATA_DISABLED=true rclone --config=/dev/null --s3-provider=Other --s3-region=us-east-1 \
    --s3-endpoint="$scheme://127.0.0.1:${!2}" --s3-access-key-id=$access_key --s3-secret-access-key="$secret" --retries=1 \
    --s3-no-check-bucket "${@:4}"
  since "$begin" | awk -v units="$3" '{ print units / $1 }' >>"$scratch/result.$1-$2"
  echo $((10 * ($(used "${!process}") - before))) >>"$scratch/result.$1-work-$2"
}

# Uploads a file in parts, and reads it right afterwards.
in_parts() { # CASE PROGRAM
  copy_by_rclone "$1" "$2" 400 --s3-disable-checksum --s3-chunk-size=16M copyto "$scratch/400MB" ":s3:bench/large$round"
  copy_by_rclone "$1-read" "$2" 400 cat --discard ":s3:bench/large$round"
}

s3() {
  local size program method sizes=(4K 256K)
  start_builds 1
  start_minio
  start_seaweedfs
  for size in "${sizes[@]}"; do head -c "$size" /dev/urandom >"$scratch/$size"; done
  for program in "${builds[@]}" minio seaweedfs; do prepare_bucket "$program"; done
  seconds=$((warm / 4)) each_build put_and_get warming 256K
  seconds=$warm each_build put_and_get warming 4K
  for round in $(seq "$rounds"); do
    for size in "${sizes[@]}"; do
      each_build put_and_get s3 "$size"
      for program in minio seaweedfs; do put_and_get s3 "$program" "$size"; done
    done
  done
  for method in GET PUT; do
    for size in "${sizes[@]}"; do row "S3 $method of ${size%K} KiB" "s3-$method-$size" MinIO SeaweedFS; done
  done
}

large() {
  local size program method sizes=(4M)
  use_tls
  start_builds 1
  start_minio
  for size in 4M 400MB; do head -c $size /dev/urandom >"$scratch/$size"; done
  for program in "${builds[@]}" minio; do prepare_bucket "$program"; done
  seconds=$((warm / 2)) each_build put_and_get warming 4M
  for round in $(seq "$rounds"); do
    each_build put_and_get s3 4M
    put_and_get s3 minio 4M
    each_build in_parts parts
    in_parts parts minio
  done
  note_memory load-1-https
  for method in GET PUT; do row "TLS: S3 $method of 4 MiB" "s3-$method-4M" MinIO; done
  row "TLS: 400 MB in parts by rclone, MB/s" parts MinIO
  row "the same, ms of the server's processor time" parts-work MinIO
  row "TLS: reading these 400 MB at once, MB/s" parts-read MinIO
}

copy_folders() { # CASE PROGRAM
  copy_by_rclone "$1-4M" "$2" 150 --transfers=8 copy "$scratch/of-4M" ":s3:bench/of-4M-$round"
  copy_by_rclone "$1-4K" "$2" 3000 --transfers=8 copy "$scratch/of-4K" ":s3:bench/of-4K-$round"
  in_parts "$1-parts" "$2"
}

# Four directories each, on one file system: KittenFS keeps three copies, and MinIO two parts of data and two of parity.
disks() {
  local program sizes=() disks=4
  start_builds 1 --replicas 3
  start_minio
  mkdir "$scratch"/of-4{M,K}
  head -c 600M /dev/urandom | split -b 4M - "$scratch/of-4M/"
  head -c 12000K /dev/urandom | split -b 4K - "$scratch/of-4K/"
  head -c 400MB /dev/urandom >"$scratch/400MB"
  for program in "${builds[@]}" minio; do prepare_bucket "$program"; done
  for round in $(seq "$rounds"); do
    each_build copy_folders disks
    settle "$kittenfs_pid" ${OTHER:+"$other_pid"}
    copy_folders disks minio
  done
  row "four disks: PUT of 4 MiB by rclone" disks-4M MinIO
  row "four disks: PUT of 4 KiB by rclone" disks-4K MinIO
  row "four disks: 400 MB in parts by rclone, MB/s" disks-parts MinIO
  row "four disks: reading these 400 MB at once, MB/s" disks-parts-read MinIO
}

replicated_puts() { # CASE CONNECTIONS
  each_build run "$1" "$2" kv-put.lua "$scratch/keys"
  run "$1" etcd "$2" etcd.lua put
}

# A single client gets another address in each round, since one of them is the leader's.
rotate() {
  local name
  for name in "${builds[@]}" etcd; do printf -v "$name" '%s %s' "${!name#* }" "${!name%% *}"; done
}

copies() {
  use_tls
  for round in $(seq "$rounds"); do
    end_nodes
    start_etcd
    start_builds 3
    seconds=10 replicated_puts first 33
  done
  for round in $(seq "$rounds"); do rotate && replicated_puts alone-cold 1; done
  seconds=50 each_build run warming 33 kv-put.lua "$scratch/keys"
  for round in $(seq "$rounds"); do replicated_puts second 33; done
  seconds=170 each_build run warming 33 kv-put.lua "$scratch/keys"
  for round in $(seq "$rounds"); do
    replicated_puts later 33
    rotate && replicated_puts alone 1
  done
  seconds=$warm each_build run warming 33 kv-get.lua "$scratch/keys"
  for round in $(seq "$rounds"); do
    each_build run reads 33 kv-get.lua "$scratch/keys"
    run reads etcd 33 etcd.lua range
  done
  note_memory load-3-https
  row "three copies, TLS: PUT, the first ten seconds" first etcd
  row "three copies, TLS: PUT, in the second minute" second etcd
  row "three copies, TLS: PUT, after four minutes" later etcd
  row "three copies, TLS: PUT by one client, after ten seconds" alone-cold etcd
  row "three copies, TLS: PUT by one client, after four minutes" alone etcd
  row "three copies, TLS: linearizable GET" reads etcd
}

[ $# -gt 0 ] || set -- keys s3 large disks copies lines
circumstances
printf '\n| requests a second | KittenFS | others | ratio (least–most) |\n|---|---|---|---|\n'
for part in "$@"; do
  scheme=http tls=""
  case $part in
    keys) keys ;;
    s3) s3 ;;
    large) large ;;
    disks) disks ;;
    copies) copies ;;
    lines) ;;
    *) echo "error: the parts are keys, s3, large, disks, copies and lines" >&2 && exit 2 ;;
  esac
  end_nodes
done

printf '\n| machines | seconds from the start to the first answer | MiB of one at rest | under load |\n|---|---|---|---|\n'
for setup in 1-http 1-https 3-https; do
  [ ! -f "$scratch/result.load-$setup" ] ||
    echo "| ${setup/-/, } | $(summary start-$setup 1 1 %.1f) | $(median rest-$setup 1 1 %.0f) | $(median load-$setup 1 1 %.0f) |"
done

[[ " $* " != *" lines "* ]] || "$bench/lines.sh"
