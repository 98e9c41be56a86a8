#!/usr/bin/env bash
# Fills stores through S3, and prints the time and memory that large ones need.
# usage: bench/scale.sh [requests] [peers] [large]     (all by default, in about an hour; nothing else should run on the machine)
# requests: single requests beside MinIO, in ROUNDS (5). peers: SMALL (100000) objects beside MinIO and Garage.
# large: LARGE (1000000) objects, and the commands with a heap of 64 MB. Needs minio, garage and strace.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
# shellcheck source=bench/servers.sh
. "$bench/servers.sh"
jar=$root/app/target/kittenfs.jar
need curl openssl minio garage strace "$java"
need_jars "$jar"
"${java}c" -proc:none -d "$scratch/classes" -cp "$jar" "$bench/Scale.java" "$bench/Presign.java"
use_tls
"${java%java}keytool" -importcert -noprompt -file "$tls/public.crt" -keystore "$scratch/trusted" -storepass trusted 2>/dev/null
declare -A pid_of url_of

# Starts a program, or starts it again with its data. Garage has no TLS.
start() { # PROGRAM
  if [ "$1" = kittenfs ]; then start_kittenfs 1; else "start_$1"; fi
  pid_of[$1]=${pids##* }
  url_of[$1]=$([ "$1" = garage ] && echo http || echo https)://127.0.0.1:${!1}
}

stop() { # PROGRAM
  kill "${pid_of[$1]}"
  wait "${pid_of[$1]}" || true
}

new_stores() { # PROGRAM...
  local program
  end_nodes
  rm -rf "$scratch"/minio-https "$scratch"/garage
  kittenfs_data=$(mktemp -d "$scratch/kittenfs.XXXX") kittenfs_port=$(free_port)
  for program in "$@"; do start "$program"; done
}

# Prints the seconds of a step of Scale.java.
step() { # PROGRAM STEP BUCKET COUNT
  "$java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djavax.net.ssl.trustStore="$scratch/trusted" \
    -Djavax.net.ssl.trustStorePassword=trusted -cp "$scratch/classes:$jar" Scale "${url_of[$1]}" "$access_key" "$secret" "${@:2}"
}

quotient() { awk -v one="$1" -v other="$2" -v format="$3" 'BEGIN { printf format, one / other }'; }

count_syncs() { # PROGRAM STEP BUCKET COUNT
  local tracer
  strace -f -c -o "$scratch/syncs" -e trace=msync,fsync,fdatasync -p "${pid_of[$1]}" 2>"$scratch/strace.log" &
  tracer=$!
  until grep -q attached "$scratch/strace.log"; do kill -0 $tracer && sleep 0.1; done
  step "$@" >/dev/null
  kill -INT $tracer
  wait $tracer || true
  awk '$NF ~ /sync$/ { calls += $4 } END { print calls + 0 }' "$scratch/syncs"
}

one_round() { # NAME
  local program before
  for program in kittenfs minio; do
    step $program put many 1000 >/dev/null
    step $program delete many 1000 >>"$scratch/result.$1-delete-$program"
    before=$(used "${pid_of[$program]}")
    step $program first-pages one 2000 >/dev/null
    echo $(($(used "${pid_of[$program]}") - before)) >>"$scratch/result.$1-list-$program"
  done
}

requests() {
  local program bucket
  new_stores kittenfs minio
  for program in kittenfs minio; do
    for bucket in many one; do step $program create $bucket 0 >/dev/null; done
    step $program put one 1 >/dev/null
    step $program first-pages one 20000 >/dev/null
  done
  for _ in 1 2 3; do one_round warming; done
  for _ in $(seq "${ROUNDS:-5}"); do one_round warm; done
  step kittenfs put many 1000 >/dev/null
  echo "| request | KittenFS | MinIO | ratio (least–most) |"
  echo "|---|---|---|---|"
  echo "| DeleteObjects of 1,000, ms | $(median warm-delete-kittenfs 1 0.001 %.0f) | $(median warm-delete-minio 1 0.001 %.0f) |" \
    "$(ratio warm-delete-kittenfs warm-delete-minio) |"
  echo "| its syncs | $(count_syncs kittenfs delete many 1000) | | |"
  echo "| list of one object, ms of processor time | $(median warm-list-kittenfs 1 200 %.2f) |" \
    "$(median warm-list-minio 1 200 %.2f) | $(ratio warm-list-kittenfs warm-list-minio) |"
  uploads
}

# Takes turns between two stores, of which one has uploads in another bucket.
uploads() {
  local case
  url_of[crowded]=${url_of[kittenfs]}
  step crowded begin-uploads many 10000 >/dev/null
  kittenfs_data="" kittenfs_port=""
  start kittenfs
  for case in kittenfs crowded; do
    step $case begin-uploads one 1 >/dev/null
    step $case uploads one 10000 >/dev/null
  done
  for _ in $(seq "${ROUNDS:-5}"); do
    for case in kittenfs crowded; do step $case uploads one 1000 >>"$scratch/result.uploads-$case"; done
  done
  echo "| ListMultipartUploads beside 10,000 other uploads, ms | $(median uploads-crowded 1 1 %.2f) | |" \
    "$(ratio uploads-crowded uploads-kittenfs) to none |"
}

# Prints a row for each program. They take turns at each step.
fill_and_empty() { # COUNT PROGRAM...
  local program begun
  declare -A row
  new_stores "${@:2}"
  for program in "${@:2}"; do
    say "$program: $1 objects"
    step "$program" create scale 0 >/dev/null
    row[$program]="| $program | $1 | $(quotient "$1" "$(step "$program" put scale "$1")" %.0f)"
  done
  for program in "${@:2}"; do row[$program]+=" | $(quotient "$1" "$(step "$program" list scale "$1")" %.0f)"; done
  for program in "${@:2}"; do
    row[$program]+=" | $(awk '/^RssAnon/ { printf "%.0f", $2 / 1024 }' "/proc/${pid_of[$program]}/status")"
    stop "$program"
    begun=$(now)
    start "$program"
    row[$program]+=" | $(quotient "$(since "$begun")" 1 %.1f)"
  done
  [ $# -gt 2 ] || commands "$1" >"$scratch/commands"
  for program in "${@:2}"; do
    row[$program]+=" | $(quotient "$1" "$(step "$program" delete scale "$1")" %.0f)"
    echo "${row[$program]} | $(quotient "$(step "$program" first-pages scale 1)" 0.001 %.0f) |"
  done
}

# Each must succeed with a small heap.
commands() { # COUNT
  local line begun
  mkdir "$scratch/two" && echo a >"$scratch/two/a.txt" && echo z >"$scratch/two/z.txt"
  while read -r line; do
    say "$line"
    begun=$(now)
    # shellcheck disable=SC2086
    (cd "$scratch" && JAVA_OPTS="-Xmx64m -XX:+UseSerialGC" KITTEN_URL=${url_of[kittenfs]} KITTEN_TOKEN=$secret \
      KITTEN_TLS_CA=$tls/public.crt "$root/kittenfs" $line >/dev/null </dev/null)
    echo "| \`$line\` | $(quotient "$(since "$begun")" 1 %.0f) |"
  done <<END
cp two kv:scale/data/
rm kv:scale/data/a.txt kv:scale/data/z.txt --forever
cp --dry-run kv:scale/ copy
mv --dry-run kv:scale/ kv:moved/
rm --yes --exclude none kv:scale/
undo --exclude none kv:scale/
END
}

peers() { fill_and_empty "${SMALL:-100000}" kittenfs minio garage; }

large() {
  fill_and_empty "${LARGE:-1000000}" kittenfs
  printf '\n| with a heap of 64 MB | seconds |\n|---|---|\n'
  cat "$scratch/commands"
}

[ $# -gt 0 ] || set -- requests peers large
has_header=""
for part in "$@"; do
  case $part in
    requests)
      requests
      echo
      ;;
    peers | large)
      [ -n "$has_header" ] || printf '%s\n' "| | objects | PUT/s | listed/s | MiB | start, s | deleted/s | first page then, ms |" \
        "|---|---|---|---|---|---|---|---|"
      has_header=yes
      "$part"
      ;;
    *) echo "error: there is no part $part" >&2 && exit 2 ;;
  esac
done
echo
circumstances
