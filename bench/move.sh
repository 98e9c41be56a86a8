#!/usr/bin/env bash
# Measures kittenfs import from a running MinIO, beside rclone copy and rclone check --size-only between the same stores.
# usage: bench/move.sh [small] [large]     (both by default; nothing else should run on the machine)
#   small   FOLDERS (100) folders of 100 objects of 4 kB
#   large   30 objects of 32 MB
# ROUNDS (3) is the number of repetitions.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
# shellcheck source=bench/servers.sh
. "$bench/servers.sh"
need curl minio rclone
[ $# -gt 0 ] || set -- small large
unset AWS_CA_BUNDLE
export KITTEN_TOKEN=$secret AWS_ACCESS_KEY_ID=$access_key AWS_SECRET_ACCESS_KEY=$secret AWS_EC2_METADATA_DISABLED=true \
  RCLONE_CONFIG=/dev/null RCLONE_S3_ENV_AUTH=true RCLONE_S3_PROVIDER=Minio MINIO_SCANNER_SPEED=slowest

on() { echo ":s3,endpoint='http://127.0.0.1:$1':$2"; } # PORT BUCKET

fill() { # BUCKET FOLDERS FILES_IN_EACH BYTES
  local folder
  for folder in $(seq -f "$scratch/files/%g" "$2"); do
    mkdir -p "$folder"
    head -c $(($3 * $4)) /dev/urandom | split -b "$4" - "$folder/"
  done
  rclone move --transfers 16 --no-check-dest --s3-no-head "$scratch/files" "$(on "$minio" "$1")"
}

timed() { # CASE COMMAND...
  local begun
  sync
  settle "$kittenfs_pid" "$minio_pid"
  begun=$(now)
  "${@:2}" >"$scratch/out" 2>&1 || { cat "$scratch/out" >&2 && exit 1; }
  since "$begun" >>"$scratch/result.$1"
}

first_by_rclone() { rclone copy "$(on "$minio" "$1")" "$(on "$kittenfs" "$1")"; }
again_by_rclone() { rclone check --size-only "$(on "$minio" "$1")" "$(on "$kittenfs" "$1")"; }
first_by_kittenfs() { again_by_kittenfs "$1"; }
again_by_kittenfs() { KITTEN_URL=http://127.0.0.1:$kittenfs "$root/kittenfs" import "s3:http://127.0.0.1:$minio/$1"; }

# Each program copies into a new store.
compare() { # BUCKET
  local round run program
  for round in $(seq "${ROUNDS:-3}"); do
    for program in $(in_turn kittenfs rclone); do
      start_kittenfs 1
      for run in first again; do timed "$1-$run-$program" "${run}_by_$program" "$1"; done
      kill "$kittenfs_pid"
      wait "$kittenfs_pid" || true
      rm -rf "$scratch"/kittenfs.*
    done
  done
  for run in first again; do
    echo "| $1, $run | $(median "$1-$run-kittenfs" 1 1 %.1f); $(median "$1-$run-rclone" 1 1 %.1f) | $(ratio "$1-$run-rclone" "$1-$run-kittenfs") |"
  done
}

circumstances
echo "- $(rclone version | sed -n 1p)"
printf '\n| pass | seconds: KittenFS; rclone | ratio (least–most) |\n|---|---|---|\n'
start_minio
for part in "$@"; do
  case $part in
    small) fill small "${FOLDERS:-100}" 100 4000 ;;
    large) fill large 1 30 32000000 ;;
    *) echo "error: the parts are small and large" >&2 && exit 2 ;;
  esac
  compare "$part"
done
