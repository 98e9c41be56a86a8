# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # shared with the other files of table.sh
# Signed S3 requests by wrk. Each PUT has a new name.

declare -A bytes=([4K]=4096 [32K]=32768 [256K]=262144 [4M]=4194304)
declare -A connections=([4K]=32 [32K]=16 [256K]=16 [4M]=8)

put_by_curl() { # PATH PROGRAM [CURL_ARGUMENT...]
  curl -fsS --retry 30 --retry-delay 1 -X PUT --aws-sigv4 aws:amz:us-east-1:s3 -u "$access_key:$secret" \
    -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "${@:3}" "$scheme://127.0.0.1:${!2}/$1" >/dev/null
}

create_buckets() { # BUCKET...
  local program bucket
  for program in "${builds[@]}" "${peers[@],,}"; do
    for bucket in "$@"; do put_by_curl "$bucket" "$program"; done
  done
}

# Stores the objects that get_objects reads, in all stores at the same time. Only without TLS, where wrk sends each
# request that it has made.
fill() { # FOLDER SIZE COUNT
  local program filler fillers=() servers=$pids
  for program in "${builds[@]}" "${peers[@],,}"; do
    wrk -t1 -c"${connections[$2]}" -d$((60 + $3 / 50))s -s s3-fill.lua "http://127.0.0.1:${!program}" \
      -- "/bench/$1" "${bytes[$2]}" "$3" >/dev/null &
    fillers+=($!)
    pids="$pids $!"
  done
  for filler in "${fillers[@]}"; do wait "$filler"; done
  pids=$servers
}

get_objects() { # CASE PROGRAM SIZE FOLDER COUNT
  run "$1" "$2" "${connections[$3]}" s3-get.lua "/bench/$4" "$5"
}

written() { # PID
  awk '/^write_bytes/ { print $2 }' "/proc/$1/io"
}

# Also notes the bytes that the server writes until it rests, and those that it has stored.
put_objects() { # CASE PROGRAM SIZE
  local pid before
  pid=$(pid_of "$2")
  before=$(written "$pid")
  run "$1" "$2" "${connections[$3]}" s3-put.lua "/bench/$1-${round:-0}" "${bytes[$3]}"
  patience=20 settle "$pid"
  echo $(($(written "$pid") - before)) $(($(tail -n 1 "$scratch/result.$1-$2" | cut -d' ' -f5) * ${bytes[$3]})) \
    >>"$scratch/result.$1-written-$2"
}

# Over all rounds, since compactions come in bursts.
written_per_stored() { # CASE
  awk '{ written += $1; stored += $2 } END { printf "%.1f", written / stored }' "$scratch/result.$1"
}

slowest() { # CASE
  awk '$4 > most { most = $4 } END { printf "%.0f", most / 1000 }' "$scratch/result.$1"
}

s3() {
  local size program megabytes=${STORE_MB:-2000} few=100
  local many=$((megabytes * 1000000 / 32768))
  peers=()
  need wrk
  start_builds 1
  if [ -z "${NO_MINIO:-}" ]; then
    need minio
    peers=(MinIO)
    start_minio
  fi
  create_buckets bench
  fill many 32K "$many"
  for size in 4K 256K; do fill "few-$size" $size $few; done
  seconds=$(((warm + 1) / 2)) each_build get_objects warming 4K few-4K $few
  for program in "${builds[@]}"; do patience=20 settle "$(pid_of "$program")"; done
  for round in $(seq "$rounds"); do
    for size in 4K 32K 256K; do seconds=${PUT_SECONDS:-5} each_store put_objects "put-$size" $size; done
    for size in 4K 256K; do each_store get_objects "get-$size" $size "few-$size" $few; done
    each_store get_objects get-many 32K many "$many"
  done
  heading "requests a second, in a store of $megabytes MB"
  for size in 4K 32K 256K; do row "S3 PUT of ${size%K} KiB" "put-$size"; done
  for size in 4K 256K; do row "S3 GET of ${size%K} KiB, among $few objects" "get-$size"; done
  row "S3 GET of 32 KiB, among $many objects" get-many
  printf '\n| these PUTs | bytes written for each byte stored | others | slowest, ms | others |\n|---|---|---|---|---|\n'
  for size in 4K 32K 256K; do
    echo "| ${size%K} KiB | $(figures "put-$size-written" written_per_stored) | $(figures "put-$size" slowest) |"
  done
}
