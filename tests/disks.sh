#!/usr/bin/env bash
# Tests kittenfs serve on several ext4 file systems of unequal size. Exit status 77: root or a program is missing.
# usage: disks.sh [CASE...]     all by default
# one-later and six-later fill a store with one copy or three through S3, add disks, and fill it again.
# faults unmounts, replaces, freezes and removes disks. UnequalDisksIT simulates further layouts.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=tests/lib.sh
. "${self%/*}/lib.sh"

help_if_asked "$@"
PATH=$PATH:/usr/sbin:/sbin
java=$(find_java)
# All processes, addresses and mounts of a case end with its namespaces.
if [ $$ -ne 1 ]; then
  if [ "$(id -u)" -ne 0 ] || ! command -v mkfs.ext4 jq >/dev/null || ! unshare --net --mount true; then
    cannot_run "These tests need root, namespaces of Linux, mkfs.ext4 and jq."
  fi
  build_if_needed "$java"
  [ $# -gt 0 ] || set -- faults one-later six-later
  for name in "$@"; do
    scratch=$(mktemp -d)
    unshare --net --mount --pid --fork --kill-child --mount-proc "$self" "$name" "$scratch" ||
      { rm -f "$scratch"/*.image && fail "$name has failed; the logs are in $scratch"; }
    rm -rf "$scratch"
  done
  exit
fi

scratch=$2
jar=$(jar_of app)
UNIT_MIB=160
MIN_FREE=$((40 << 20))
export KITTEN_CLUSTER_SECRET=the-secret-of-the-disks-of-this-test KITTEN_MIN_FREE=$MIN_FREE
export KITTEN_URL=https://10.99.0.1:3000 KITTEN_TOKEN=$KITTEN_CLUSTER_SECRET KITTEN_TLS_CA=$scratch/ca.pem
pids=()
copies=1
rounds=0
# The first compiler of Java is enough for short runs, but lacks the instructions of the processor for AES and SHA.
options=(-XX:+UseSerialGC)
[ "$1" != faults ] || options+=(-XX:TieredStopAtLevel=1)

kittenfs() { timeout 240 "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -jar "$jar" "$@"; }

# Makes and mounts a file system, and notes how much values can get of it. Its name begins with its machine.
disk() { # NAME UNITS
  rm -f "$1.image"
  truncate -s $(($2 * UNIT_MIB))M "$1.image"
  mkfs.ext4 -q -m 0 -b 4096 "$1.image"
  mkdir -p "$1"
  mount -o loop "$1.image" "$1"
  say $(($(df -B1 --output=avail "$1" | tail -n 1) - MIN_FREE)) >"$1.room"
}

start() { # MACHINE DIRECTORY...
  local place=(--host "10.99.0.$1")
  [ $copies -eq 1 ] || place+=(--join "10.99.0.1,10.99.0.2,10.99.0.3")
  "$java" "${options[@]}" -jar "$jar" serve "${@:2}" "${place[@]}" >"$1.log" 2>&1 &
  pids[$1]=$!
}

has_ended() { ! kill -0 "${pids[$1]}"; } # MACHINE

stop() { kill "${pids[$1]}" && await "the end of machine $1" has_ended "$1"; } # MACHINE

send() { curl -q --noproxy '*' -s -m 60 --cacert "$KITTEN_TLS_CA" "$@"; }

ask() { send -f -u "me:$KITTEN_TOKEN" "$KITTEN_URL$1" "${@:2}"; } # TARGET [OPTION...]

layout() { ask /groups | jq -c 'map([.slots, (.members | map(.worker))])'; }

# Fails after four minutes in which the slots and the groups have had no new layout.
await() { # WHAT COMMAND...
  local until=0 seen="" now
  until "${@:2}" >/dev/null 2>&1; do
    now="($(layout 2>/dev/null || true))"
    [[ $seen = *"$now"* ]] || seen+=$now until=$((SECONDS + 240))
    [ "$SECONDS" -lt "$until" ] || fail "no progress towards $1: $(ask /problems) $(ask /rebalance)"
    sleep 1
  done
}

# A rebalance is also idle before it begins, while the master creates groups. Then a new worker has no slots yet.
is_idle() { # WORKERS
  ask /workers | jq -e "map(select(.state == \"up\")) | length == $1" && ask /ready &&
    ask /groups | jq -e "[.[] | select(.slots > 0) | .members[].worker] | unique | length == $1" &&
    ask /rebalance | jq -e '.state == "idle" and .members == null and .short == null'
}

# One plan may follow another, as the disks report their room.
await_rest() { # WORKERS
  local calm
  [ -f ca.pem ] || await "a certificate" cp 1a/tls/ca.pem .
  await "$1 workers" is_idle "$1"
  for calm in {1..6}; do sleep 1 && await "rest $calm" is_idle "$1"; done
}

# ---------------------------------------------------------------- capacity

fill_until_507() {
  local keys
  keys=$(ask /tokens -d '{"name": "test", "rights": ["admin"]}' | jq -r '.access_key + ":" + .secret_key')
  head -c 512K /dev/urandom >file
  send -f --fail-early -u "$keys" --aws-sigv4 aws:amz:us-east-1:s3 -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' --retry 3 \
    -T file -w '%{http_code}\n' "$KITTEN_URL/box/$((++rounds))-[1-99999]" >statuses || true
  [ "$(tail -n 1 statuses)" = 507 ] || fail "the uploads ended with $(tail -n 1 statuses): $(ask /problems)"
}

# No machine can have two copies of a value, so the largest ones may not be filled.
best_capacity() {
  local machine
  for machine in 1 2 3; do cat "$machine"?.room 2>/dev/null | jq -s 'add // 0'; done | jq -s --argjson copies $copies \
    'sort | [range($copies) as $largest | (.[:length - $largest] | add) / ($copies - $largest)] | min | floor'
}

# Counts all copies, since a group also takes writes while one member is full.
check_capacity() { # NAME
  local percent
  sleep 2
  percent=$(ask /workers | jq "map(.space.values) | add * 100 / $copies / $(best_capacity) | floor")
  kittenfs status || true
  ((percent >= 90 && percent <= 101)) || fail "$1: the first 507 came at $percent % of the best capacity"
  say "ok - $1: the first 507 came at $percent % of the best capacity, after $SECONDS seconds"
}

case_one() {
  disk 1a 1
  start 1 1a
  await_rest 1
  fill_until_507
  stop 1
  disk 1b 3 && disk 1c 3
  say $((150000000 - MIN_FREE)) >1c.room
  start 1 1a 1b 1c --capacity 1c=150MB
  await_rest 3
}

case_six() {
  copies=3
  for n in 1 2 3; do disk ${n}a 1 && start $n ${n}a; done
  await_rest 3
  fill_until_507
  for n in 1 2 3; do
    stop $n
    disk ${n}b 2
    start $n ${n}a ${n}b
  done
  await_rest 6
  ask /groups | jq -e --argjson workers "$(ask /workers)" \
    'all(.members | map($workers[.worker].url | split(":")[1]) | unique | length == 3)' >/dev/null ||
    fail "a machine has two copies"
}

# ---------------------------------------------------------------- faults

# Prints how many of the 60 files can be read.
readable() { send -Z --parallel-max 60 -u "me:$KITTEN_TOKEN" "$KITTEN_URL/kv/box/[1-60]" "$@" 2>/dev/null | grep -c '^meow$' || true; }

# Requests for the keys of a missing disk wait for it, so each gets little time.
are_some_readable() { [ "$(readable -m 3)" -gt 0 ]; }

expect_all() { [ "$(readable)" -eq 60 ] || fail "$1: not all files can be read"; } # WHEN

# The two other disks have at least half of the keys.
takes_some_writes() { # FOLDER
  [ "$(send -m 5 -Z -u "me:$KITTEN_TOKEN" -T file -w '%{http_code}\n' "$KITTEN_URL/kv/$1/[1-30]" | grep -c '20[01]$')" -ge 8 ]
}

worker_at() { ask /workers | jq "map(select(.directory == \"$scratch/$1/worker\")) | last.index"; } # DIRECTORY

is_down() { [[ $(ask "/workers/$1") = *'"state":"down"'* ]]; } # WORKER

check_missing() { # DISK
  stop 1
  umount "$1"
  start 1 1a 1b 1c
  await "the other disks" are_some_readable
  await "the name of the missing disk" grep -q "disk $scratch/$1 (number .) is missing" 1.log
  [ -z "$(ls -A "$1")" ] || fail "something was written to the mount point $1"
  [ "$(send -o /dev/null -w '%{http_code}' "$KITTEN_URL/kv")" = 401 ] || fail "without $1, the store is open"
  if kittenfs status >/dev/null; then fail "without $1, the status is good"; fi
  say "ok - without $1, the others serve $(readable -m 3) of 60 files"
}

case_faults() {
  local lost
  disk 1a 1 && disk 1b 2 && disk 1c 1
  start 1 1a
  await_rest 1
  KITTEN_TOKEN=$(ask /tokens -d '{"name": "test", "rights": ["admin"]}' | jq -r .token)
  say meow >file
  ask '/kv/box/[1-60]' -T file >/dev/null
  stop 1
  start 1 1c 1b 1a
  await_rest 3
  expect_all "with two more disks"

  # The first has the data of the master.
  for name in 1b 1a; do
    check_missing $name
    stop 1
    mount -o loop $name.image $name
    start 1 1b 1a 1c
    await_rest 3
    expect_all "with $name again"
  done

  for name in 1a 1b 1c; do
    fsfreeze --freeze $name
    send -m 8 -Z --parallel-max 300 -u "me:$KITTEN_TOKEN" -T file "$KITTEN_URL/kv/waiting/[1-600]" >/dev/null 2>&1 || true
    # The namespace could not end with a frozen disk.
    (await "writes beside the frozen disk $name" takes_some_writes $name) || { fsfreeze --unfreeze $name && exit 1; }
    fsfreeze --unfreeze $name
    await_rest 3
  done
  say "ok - a frozen disk does not stop the others"

  kittenfs cluster rm "$(worker_at 1b)"
  await "the notice" grep -q "1b/worker is not in use" 1.log
  expect_all "after the removal"
  stop 1
  umount 1b
  start 1 1a 1c
  await_rest 2
  expect_all "without the removed disk"
  if grep 'Warning.*missing' 1.log; then fail "a removed disk is missed"; fi
  say "ok - a disk is removed while the server runs"

  kittenfs backup saved.tar
  lost=$(worker_at 1c)
  stop 1
  umount 1c
  disk 1c 1
  kittenfs replace-disk 1c
  start 1 1a 1c
  await "the end of the old worker" is_down "$lost"
  kittenfs cluster rm "$lost" --discard --yes
  await_rest 2
  kittenfs restore --missing saved.tar
  expect_all "after the replacement"
  say "ok - a lost disk is replaced"
}

cd "$scratch"
ip link set lo up
for n in 1 2 3; do ip address add "10.99.0.$n/32" dev lo; done
"case_${1%-later}"
[ "$1" = faults ] || { fill_until_507 && check_capacity "$1"; }
