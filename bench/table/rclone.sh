# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # shared with the other files of table.sh
# Large objects with TLS, and four disks, beside MinIO.

parts_megabytes=$(((large_megabytes * 2 + 4) / 5))

copy_by_rclone() { # CASE PROGRAM UNITS RCLONE_ARGUMENT...
  timed "$1" "$2" "$3" rclone --config=/dev/null --s3-provider=Other --s3-region=us-east-1 --s3-env-auth \
    --s3-endpoint="$scheme://127.0.0.1:${!2}" --retries=1 --s3-no-check-bucket "${@:4}"
}

# Uploads a file in parts, and reads it right afterwards.
in_parts() { # CASE PROGRAM
  copy_by_rclone "$1" "$2" $parts_megabytes --s3-disable-checksum --s3-upload-cutoff=0 --s3-chunk-size=16M \
    copyto "$scratch/large" ":s3:bench/large$round"
  copy_by_rclone "$1-read" "$2" $parts_megabytes cat --discard ":s3:bench/large$round"
}

large() {
  local index program few=16
  peers=(MinIO)
  need wrk rclone minio
  use_tls
  start_builds 1
  start_minio
  head -c ${parts_megabytes}MB /dev/urandom >"$scratch/large"
  create_buckets bench
  head -c 4M /dev/urandom >"$scratch/4M"
  for index in $(seq $few); do # with the names of s3.lua
    for program in "${builds[@]}" minio; do
      put_by_curl "$(printf bench/few/%02d/%09d "$index" "$index")" "$program" -T "$scratch/4M"
    done
  done
  seconds=$(((warm + 3) / 4)) each_build put_objects warming 4M
  seconds=$(((warm + 3) / 4)) each_build get_objects warming 4M few $few
  for round in $(seq "$rounds"); do
    each_store put_objects put-4M 4M
    each_store get_objects get-4M 4M few $few
    each_store in_parts parts
  done
  note_memory load-1-https
  heading "with TLS"
  row "S3 GET of 4 MiB, requests a second" get-4M
  row "S3 PUT of 4 MiB, requests a second" put-4M
  row "$parts_megabytes MB in parts by rclone, MB/s" parts
  echo "| the same, the server's processor seconds | $(figures parts-work median 1 1 %.2f) | |"
  row "reading that object right afterwards, MB/s" parts-read
}

copy_folders() { # CASE PROGRAM
  local size
  for size in 4M 4K; do
    copy_by_rclone "$1-$size" "$2" "$(find "$scratch/of-$size" -type f | wc -l)" --transfers=8 \
      copy "$scratch/of-$size" ":s3:bench/of-$size-$round"
  done
  in_parts "$1-parts" "$2"
}

# Four directories each, on one file system: KittenFS keeps three copies, and MinIO two parts of data and two of parity.
disks() {
  local disks=4
  peers=(MinIO)
  need rclone minio
  start_builds 1 --replicas 3
  start_minio
  mkdir "$scratch"/of-4{M,K}
  head -c $((large_megabytes * 3 / 5))M /dev/urandom | split -b 4M - "$scratch/of-4M/"
  head -c $((files * 3 * 4 / 5))K /dev/urandom | split -b 4K - "$scratch/of-4K/"
  head -c ${parts_megabytes}MB /dev/urandom >"$scratch/large"
  create_buckets bench
  for round in $(seq "$rounds"); do each_store copy_folders disks; done
  heading "four disks, by rclone"
  row "PUT of 4 MiB, objects a second" disks-4M
  row "PUT of 4 KiB, objects a second" disks-4K
  row "$parts_megabytes MB in parts, MB/s" disks-parts
  row "reading that object right afterwards, MB/s" disks-parts-read
}
