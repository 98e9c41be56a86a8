#!/usr/bin/env bash
# Measures S3 with three copies beside Garage, on fast, long and slow lines. Fails if any request does.
# usage: bench/lines.sh [near] [far] [slow] [backup]     (all by default, in 20 minutes)
# ROUNDS (3) is the number of repetitions. In each, the client runs on the next machine.
# The machines are network namespaces, so this needs Linux, root, ip, tc and cc, and also garage and aws.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
[ $$ -eq 1 ] || exec unshare --net --mount --pid --fork --kill-child --mount-proc "$0" "$@"
rounds=${ROUNDS:-3}
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
# shellcheck source=bench/servers.sh
. "$bench/servers.sh"
need ip tc cc curl garage aws "$java"
cables=()

connect_hosts() {
  local n device
  cc -O2 -Wall -Wextra -Werror -o "$scratch/delay" "$bench/delay.c"
  echo 0 >"$scratch/microseconds"
  mount -t tmpfs none /run
  ip link add switch up type bridge
  for n in 1 2 3; do
    ip netns add "host$n"
    "$scratch/delay" "$scratch/microseconds" "line$n" "cable$n" &
    cables+=($!)
    until ip link set "cable$n" up master switch 2>/dev/null; do sleep 0.1; done
    ip link set "line$n" netns "host$n"
    ip -n "host$n" address add "10.99.0.$n/24" dev "line$n"
    for device in "line$n" lo; do ip -n "host$n" link set "$device" txqueuelen 10000 up; done
    # The default of most systems.
    ip -n "host$n" route replace 10.99.0.0/24 dev "line$n" congctl cubic
  done
}

set_lines() { # MILLISECONDS_OF_A_ROUND_TRIP MEGABITS
  local n
  echo $(($1 * 500)) >"$scratch/microseconds"
  kill -HUP "${cables[@]}"
  for n in 1 2 3; do tc -n "host$n" qdisc replace dev "line$n" root tbf rate "$2mbit" burst $((16 + $2 / 2))kb latency 100ms; done
}

on() { ip netns exec "host$1" "${@:2}"; } # MACHINE COMMAND...

url() { # PROGRAM MACHINE
  if [ "$1" = kittenfs ]; then echo "https://10.99.0.$2:3000"; else echo "http://10.99.0.$2:3900"; fi
}

s3() { # PROGRAM MACHINE PATH [OPTION...]
  on "$2" curl -q --noproxy '*' --fail-with-body -sS -m 600 --cacert "$scratch/kittenfs1/tls/ca.pem" --aws-sigv4 aws:amz:us-east-1:s3 \
    -u "$access_key:$secret" -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "${@:4}" "$(url "$1" "$2")/bench$3"
}

start_kittenfs_on_hosts() {
  local n
  for n in 1 2 3; do
    KITTEN_CLUSTER_SECRET=$secret KITTEN_ROOT_USER=$access_key KITTEN_ROOT_PASSWORD=$secret ip netns exec "host$n" \
      "${KITTENFS:-$root/kittenfs}" serve "$scratch/kittenfs$n" --join 10.99.0.1,10.99.0.2,10.99.0.3 >"$scratch/kittenfs$n.log" 2>&1 &
    pids="$pids $!"
  done
  for n in 1 2 3; do timeout 180 sh -c "until grep -q 'is ready' '$scratch/kittenfs$n.log'; do sleep 0.2; done"; done
  s3 kittenfs 1 "" -X PUT --retry 30 --retry-delay 1 >/dev/null
}

garage_on() { on "$1" garage -c "$scratch/garage$1.toml" "${@:2}" 2>>"$scratch/garage.log"; } # MACHINE ARGUMENT...

# Unlike by default, it syncs what it acknowledges.
start_garage_on_hosts() {
  local n ids=()
  for n in 1 2 3; do
    cat >"$scratch/garage$n.toml" <<END
metadata_dir = "$scratch/garage$n/meta"
data_dir = "$scratch/garage$n/data"
metadata_fsync = true
data_fsync = true
replication_factor = 3
rpc_bind_addr = "10.99.0.$n:3901"
rpc_public_addr = "10.99.0.$n:3901"
rpc_secret = "$secret"
[s3_api]
s3_region = "us-east-1"
api_bind_addr = "10.99.0.$n:3900"
END
    RUST_LOG=warn ip netns exec "host$n" garage -c "$scratch/garage$n.toml" server >"$scratch/garage$n.log" 2>&1 &
    pids="$pids $!"
    until garage_on $n status >/dev/null; do kill -0 $! && sleep 0.2; done
    ids[n]=$(garage_on $n node id -q)
  done
  {
    for n in 1 2 3; do garage_on $n node connect "${ids[n % 3 + 1]}"; done
    for n in 1 2 3; do garage_on 1 layout assign -z "zone$n" -c 100G "${ids[n]%@*}"; done
    garage_on 1 layout apply --version 1
    garage_on 1 key import --yes "$access_key" "$secret"
    garage_on 1 bucket create bench
    garage_on 1 bucket allow --read --write --key "$access_key" bench
  } >>"$scratch/garage.log"
}

# In mawk, %d ends at 2 GiB.
sent_bytes() { awk '/cable/ { sum += $2 } END { printf "%.0f\n", sum }' /proc/net/dev; }

# Waits until the third copies have arrived, so that the next case has the lines to itself.
await_quiet() {
  local before=-1000000
  until [ $(($(sent_bytes) - before)) -lt 100000 ]; do before=$(sent_bytes) && sleep 1; done
}

idle() { # PROGRAM
  local before
  sleep 15
  before=$(sent_bytes)
  sleep 30
  echo $((($(sent_bytes) - before) / 30)) >"$scratch/result.idle-$1"
}

# Equal bytes would be stored only once by Garage.
put() { # CASE PROGRAM MACHINE COUNT SIZE
  local n begun
  for n in $(seq "$4"); do head -c "$5" /dev/urandom >"$scratch/object$n"; done
  begun=$(now)
  s3 "$2" "$3" "/$1/" -T "$scratch/object[1-$4]" -Z --parallel-max 10 --parallel-immediate --no-progress-meter --fail-early >/dev/null
  since "$begun" >>"$scratch/result.$1-$2"
}

get() { # CASE PROGRAM MACHINE COUNT CASE_OF_THE_PUT
  local begun
  begun=$(now)
  s3 "$2" "$3" "/$5/object[1-$4]" -Z --parallel-max 10 --no-progress-meter --fail-early >/dev/null
  since "$begun" >>"$scratch/result.$1-$2"
}

# With the defaults of aws but no retry, while another client writes a small object each second.
back_up() { # CASE PROGRAM MACHINE
  local begun upload
  head -c 200MB /dev/urandom >"$scratch/backup"
  begun=$(now)
  on "$3" env AWS_ACCESS_KEY_ID="$access_key" AWS_SECRET_ACCESS_KEY="$secret" AWS_DEFAULT_REGION=us-east-1 no_proxy='*' \
    AWS_EC2_METADATA_DISABLED=true AWS_MAX_ATTEMPTS=1 AWS_CONFIG_FILE=/dev/null AWS_CA_BUNDLE="$scratch/kittenfs1/tls/ca.pem" \
    aws --endpoint-url "$(url "$2" "$3")" s3 cp --only-show-errors "$scratch/backup" s3://bench/backup &
  upload=$!
  while kill -0 $upload 2>/dev/null; do s3 "$2" "$3" /small -X PUT -d text >/dev/null || return; sleep 1; done
  wait $upload
  since "$begun" >>"$scratch/result.$1-$2"
}

compare() { # TITLE MILLISECONDS MEGABITS FUNCTION CASE ARGUMENT...
  local round program
  for round in $(seq "$rounds"); do
    for program in kittenfs garage; do
      set_lines "$2" "$3"
      "$4" "$5" $program $(((round - 1) % 3 + 1)) "${@:6}"
      set_lines "$2" 1000
      await_quiet
    done
  done
  echo "| $1 | $(summary "$5-kittenfs" 1 1 %.2f) | $(summary "$5-garage" 1 1 %.2f) | $(ratio "$5-garage" "$5-kittenfs") |"
}

[ $# -gt 0 ] || set -- near far slow backup
connect_hosts
start_kittenfs_on_hosts
idle kittenfs
kittenfs_pids=$pids
start_garage_on_hosts
for program in kittenfs garage; do
  for n in 1 2 3; do
    s3 $program $n /first -X PUT -d text --retry 30 --retry-delay 1 --retry-all-errors >/dev/null
    for size in 4K 300K; do put warming $program $n 100 $size; done
  done
done

printf '\n| three copies, seconds: median (least–most) | KittenFS | Garage | ratio |\n|---|---|---|---|\n'
for part in "$@"; do
  case $part in
    near)
      compare "1 Gbit/s: 500 PUTs of 4 KiB" 0 1000 put near-small 500 4K
      compare "1 Gbit/s: 500 GETs of 4 KiB" 0 1000 get near-reads 500 near-small
      compare "1 Gbit/s: 20 PUTs of 4 MiB" 0 1000 put near-large 20 4M
      ;;
    far)
      compare "100 ms: PUT of 4 KiB" 100 1000 put far-small 1 4K
      compare "100 ms: GET of 4 KiB" 100 1000 get far-read 1 far-small
      compare "100 ms: PUT of 100 KiB" 100 1000 put far-medium 1 100K
      compare "100 ms: PUT of 4 MiB" 100 1000 put far-large 1 4M
      ;;
    slow)
      compare "30 ms, 50 Mbit/s: ten PUTs of 8 MiB" 30 50 put slow-many 10 8M
      compare "30 ms, 10 Mbit/s: PUT of 32 MiB" 30 10 put slow-one 1 32M
      ;;
    backup)
      # Without Garage, for which aws would need its retries.
      set_lines 30 20
      back_up backup kittenfs 1
      echo "| 30 ms, 20 Mbit/s: \`aws s3 cp\` of 200 MB, once | $(median backup-kittenfs 1 1 %.0f) | | |"
      set_lines 30 1000
      await_quiet
      ;;
    *) echo "error: the parts are near, far, slow and backup" >&2 && exit 2 ;;
  esac
done

# shellcheck disable=SC2086
kill $kittenfs_pids
idle garage
echo "| bytes a second between idle machines | $(cat "$scratch/result.idle-kittenfs") | $(cat "$scratch/result.idle-garage") | $(ratio idle-garage idle-kittenfs | cut -d' ' -f1) |"
