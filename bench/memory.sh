#!/usr/bin/env bash
# Prints the resident memory of KittenFS and three other stores: ten seconds after the start, and its peak while
# rclone stores and reads 2,000 files of 4 KiB and one of 400 MB.
# usage: bench/memory.sh     Needs rclone, garage, weed and minio. ROUNDS (3) is the number of repetitions.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
# shellcheck source=bench/servers.sh
. "$bench/servers.sh"
need rclone garage weed minio openssl
# Garage prescribes the form of keys.
access_key=GK$(openssl rand -hex 12) secret=$(openssl rand -hex 32)
mkdir "$scratch/files"
head -c 8000K /dev/urandom | split -b 4K -a 3 - "$scratch/files/"
head -c 400MB /dev/urandom >"$scratch/files/large"

measure() { # NAME PORT: of the server that was started last
  local status=/proc/${pids##* }/status command
  sleep 10
  awk '/^VmRSS/ { print $2 / 1024 }' "$status" >>"$scratch/result.rest-$1"
  for command in copy "check --download"; do
    # shellcheck disable=SC2086
    env -u AWS_CA_BUNDLE AWS_EC2_METADATA_DISABLED=true rclone -q --config=/dev/null --s3-provider=Other --s3-region=us-east-1 \
      --s3-endpoint="http://127.0.0.1:$2" --s3-access-key-id="$access_key" --s3-secret-access-key="$secret" \
      --s3-disable-checksum $command "$scratch/files" :s3:bench
  done
  awk '/^VmHWM/ { print $2 / 1024 }' "$status" >>"$scratch/result.peak-$1"
  end_nodes
  rm -rf "$scratch"/{kittenfs.*,garage,seaweedfs,minio-http}
}

for _ in $(seq "${ROUNDS:-3}"); do
  start_kittenfs 1
  measure KittenFS "$kittenfs"
  start_garage
  measure Garage "$garage"
  start_seaweedfs
  measure SeaweedFS "$seaweedfs"
  start_minio
  measure MinIO "$minio"
done
printf '| MiB: median (least–most) | at rest | peak |\n|---|---|---|\n'
for name in KittenFS Garage SeaweedFS MinIO; do
  echo "| $name | $(summary "rest-$name" 1 1 %.0f) | $(summary "peak-$name" 1 1 %.0f) |"
done
