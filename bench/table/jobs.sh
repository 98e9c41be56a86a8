# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # shared with the other files of table.sh
# Everyday jobs beside MinIO: with s5cmd on both stores, and with each store's own command, kittenfs or mc.

# Each client takes a PROGRAM, and then its arguments.
s5cmd_on() { s5cmd --endpoint-url "$scheme://127.0.0.1:${!1}" --numworkers 32 "${@:2}"; }

own_command_on() {
  if [ "$1" = minio ]; then
    env MC_HOST_m="$scheme://$access_key:$secret@127.0.0.1:$minio" MC_UPDATE=off ${tls:+SSL_CERT_FILE="$tls/public.crt"} \
      mc --config-dir "$scratch/mc" "${@:2}"
  else
    local command=${KITTENFS:-$root/kittenfs}
    [ "$1" = kittenfs ] || command=$OTHER
    env KITTEN_URL="$scheme://127.0.0.1:${!1}" KITTEN_TOKEN="$access_key:$secret" ${tls:+KITTEN_TLS_CA="$tls/public.crt"} \
      "$command" "${@:2}"
  fi
}

# Runs in a directory that the program has for this round, so that "out" is empty and ".." has the input.
run_job() { # CASE PROGRAM CLIENT ARGUMENTS ARGUMENTS_FOR_MINIO
  local words=$4 arguments
  [ "$2" != minio ] || words=$5
  read -r -a arguments <<<"$words"
  mkdir -p "$scratch/$2-$round/out"
  cd "$scratch/$2-$round" || exit
  timed "$1" "$2" 1 "$3" "$2" "${arguments[@]}"
  rm -r out
  cd "$bench" || exit
}

job() { # TITLE CLIENT ARGUMENTS ARGUMENTS_FOR_MINIO
  [ "$round" != 1 ] || titles+=("$1")
  each_store run_job "$1" "${@:2}"
}

s5cmd_job() { job "s5cmd: $1" s5cmd_on "$2" "$2"; }

own_job() { job "own command: $1" own_command_on "$2" "$3"; }

# Starts the stores, calls a function for each round, and prints the rows of its jobs.
measure_jobs() { # FUNCTION
  local title titles=()
  peers=(MinIO)
  need s5cmd mc minio
  start_builds 1
  start_minio
  create_buckets one two own
  for round in $(seq "$rounds"); do "$1" "r$round"; done
  printf '\n| job | seconds | others | processor seconds of the server | others | rate, as a share of theirs (least–most) |\n'
  echo '|---|---|---|---|---|---|'
  for title in "${titles[@]}"; do
    echo "| $title | $(figures "$title-seconds" median 1 1 %.2f) | $(figures "$title-work" median 1 1 %.2f) | $(ratios "$title") |"
  done
}

jobs_with_small_files() { # FOLDER
  s5cmd_job "upload $files files" "cp ../small/ s3://one/$1/"
  s5cmd_job "list them" "ls s3://one/$1/*"
  s5cmd_job "download them" "cp s3://one/$1/* out/"
  s5cmd_job "copy them" "cp s3://one/$1/* s3://two/$1/"
  s5cmd_job "delete them" "rm s3://two/$1/*"
  own_job "ls of one object" "ls kv:one/$1/1/aaaa" "ls m/one/$1/1/aaaa"
  own_job "cp of $files files, up" "cp ../small kv:own/$1" "cp -r ../small/ m/own/$1/"
  own_job "the same, with nothing to do" "cp ../small kv:own/$1" "mirror ../small m/own/$1"
  own_job "ls of them" "ls -r kv:own/$1/" "ls -r m/own/$1/"
  own_job "du of them" "du kv:own/$1/" "du m/own/$1/"
  own_job "cp of them, down" "cp kv:own/$1/ out" "cp -r m/own/$1/ out/"
  own_job "backup; mirror to a disk" "backup kv:own/$1/ backup.tar" "mirror m/own/$1 out"
  own_job "mv of them" "mv kv:own/$1/ kv:own/$1-moved/" "mv -r m/own/$1/ m/own/$1-moved/"
  own_job "rm of them" "rm --yes kv:own/$1-moved/" "rm -r --force m/own/$1-moved/"
  own_job "restore; mirror from a disk" "restore backup.tar" "mirror ../small m/own/$1"
}

# The files have 360 to 8,200 bytes, and lie in 50 folders.
small_files() {
  local folder size
  for folder in $(seq 50); do
    size=$((200 + 160 * folder))
    mkdir -p "$scratch/small/$folder"
    head -c $((size * (files / 50))) /dev/urandom | split -a 4 -b $size - "$scratch/small/$folder/"
  done
  measure_jobs jobs_with_small_files
}

cp_up_and_down() { # NAME
  own_job "cp of $large_megabytes MB${tls:+ with TLS}, up" "cp ../large kv:own/$1" "cp ../large m/own/$1"
  own_job "cp of $large_megabytes MB${tls:+ with TLS}, down" "cp kv:own/$1 out/large" "cp m/own/$1 out/large"
}

jobs_with_a_large_file() { # NAME
  s5cmd_job "upload $large_megabytes MB" "cp ../large s3://one/$1"
  s5cmd_job "download $large_megabytes MB" "cp s3://one/$1 out/large"
  s5cmd_job "copy $large_megabytes MB" "cp s3://one/$1 s3://two/$1"
  cp_up_and_down "$1"
  own_job "mv of $large_megabytes MB" "mv kv:own/$1 kv:own/$1-moved" "mv m/own/$1 m/own/$1-moved"
}

large_file() {
  head -c "${large_megabytes}MB" /dev/urandom >"$scratch/large"
  measure_jobs jobs_with_a_large_file
}

large_file_tls() {
  use_tls
  head -c "${large_megabytes}MB" /dev/urandom >"$scratch/large"
  measure_jobs cp_up_and_down
}
