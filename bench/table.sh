#!/usr/bin/env bash
# Measures kittenfs serve beside other programs, in turn, and prints the tables of docs/performance.md.
# usage: bench/table.sh [PART...]     (all by default; nothing else should run on the machine)
#   keys             values of 100 bytes, beside nginx and webdis
#   s3               new objects in a store of STORE_MB (2000), PUT_SECONDS (5) at a time, and reads; NO_MINIO=true
#                    leaves MinIO out
#   large            objects of 4 MiB, and uploads in parts, with TLS
#   disks            four disks
#   small-files      everyday jobs with FILES (5000) small files
#   large-file       everyday jobs with a file of LARGE_MB (1000)
#   large-file-tls   kittenfs cp and mc cp of that file, with TLS
#   new-copies       three machines that have just started, beside etcd
#   copies           three machines, after LOAD_SECONDS (240) of writes
#   lines            long and slow lines; see lines.sh
# ROUNDS (3) is the number of repetitions, SECONDS_EACH (2) the duration of one, WARM (20) that of the load before.
# FILES and LARGE_MB also scale the files of large and disks.
# OTHER, the file kittenfs of another clone, adds that build to each row but those of lines.
# Needs wrk, rclone, s5cmd, mc, nginx, webdis, redis-server, minio and etcd.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
rounds=${ROUNDS:-3}
seconds=${SECONDS_EACH:-2}
warm=${WARM:-20}
files=${FILES:-5000}
large_megabytes=${LARGE_MB:-1000}
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
# shellcheck source=bench/servers.sh
. "$bench/servers.sh"
# shellcheck source=bench/table/turns.sh
. "$bench/table/turns.sh"
# shellcheck source=bench/table/keys.sh
. "$bench/table/keys.sh"
# shellcheck source=bench/table/s3.sh
. "$bench/table/s3.sh"
# shellcheck source=bench/table/rclone.sh
. "$bench/table/rclone.sh"
# shellcheck source=bench/table/jobs.sh
. "$bench/table/jobs.sh"
# shellcheck source=bench/table/copies.sh
. "$bench/table/copies.sh"

parts=(keys s3 large disks small-files large-file large-file-tls new-copies copies lines)
[ $# -gt 0 ] || set -- "${parts[@]}"
for part in "$@"; do
  [[ " ${parts[*]} " == *" $part "* ]] || { echo "error: the parts are ${parts[*]}" >&2; exit 2; }
done
need curl openssl "$java"
builds=(kittenfs)
[ -z "${OTHER:-}" ] || builds=(other kittenfs) OTHER=$(realpath "$OTHER")
export AWS_ACCESS_KEY_ID=$access_key AWS_SECRET_ACCESS_KEY=$secret AWS_REGION=us-east-1 AWS_EC2_METADATA_DISABLED=true
unset AWS_CA_BUNDLE AWS_SESSION_TOKEN AWS_PROFILE
cd "$bench" # the Lua files load each other from here

circumstances
for part in "$@"; do
  [ "$part" != lines ] || continue
  scheme=http tls="" round="" SECONDS=0
  unset CURL_CA_BUNDLE RCLONE_CA_CERT
  seq -f /kv/many/%g 2000 >"$scratch/keys"
  "${part//-/_}"
  end_nodes
  find "$scratch" -mindepth 1 -maxdepth 1 ! -name 'result.*' -exec rm -rf {} +
  say "$part took $SECONDS seconds"
done

printf '\n| machines | seconds from the start to the first answer | MiB of one at rest | under load |\n|---|---|---|---|\n'
for setup in 1-http 1-https 3-https; do
  [ ! -f "$scratch/result.load-$setup" ] ||
    echo "| ${setup/-/, } | $(summary start-$setup 1 1 %.1f) | $(median rest-$setup 1 1 %.0f) | $(median load-$setup 1 1 %.0f) |"
done

[[ " $* " != *" lines "* ]] || "$bench/lines.sh"
