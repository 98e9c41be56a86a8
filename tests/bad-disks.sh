#!/usr/bin/env bash
# Tests kittenfs serve on three real file systems of which one goes bad. Exit status 77: root or a program is missing.
# usage: bad-disks.sh [TYPE:COPIES[:CASE,...]]...     such as ext4:3:frozen; by default all, two at a time
# Each fault that a type of file system can have hits the master's disk and another, while running and at a start.
# After each case in which bytes stayed free, undo must bring back all that was deleted before it.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=tests/lib.sh
. "${self%/*}/lib.sh"

help_if_asked "$@"
PATH=$PATH:/usr/sbin:/sbin
java=$(find_java)
# All processes, addresses and mounts of a server end with its namespaces.
if [ $$ -ne 1 ]; then
  if [ "$(id -u)" -ne 0 ] || ! type mkfs.ext4 mkfs.btrfs jq >/dev/null || ! unshare --net --mount true; then
    cannot_run "These tests need root, namespaces of Linux, mkfs.ext4, mkfs.btrfs and jq."
  fi
  build_if_needed "$java"
  [ $# -gt 0 ] || set -- {ext4,btrfs,tmpfs}:{3,1}
  printf '%s\n' "$@" | xargs -P 2 -n 1 unshare --net --mount --pid --fork --kill-child --mount-proc "$self" || exit 1
  exit
fi

IFS=: read -r type copies cases <<<"$1"
scratch=$(mktemp -d)
jar=$(jar_of app)
export KITTEN_CLUSTER_SECRET=the-secret-of-the-disks-of-this-test KITTEN_MIN_FREE=20MB
export KITTEN_URL=http://127.0.0.1:3000 KITTEN_TOKEN=$KITTEN_CLUSTER_SECRET
export MINIO_ROOT_USER=owner MINIO_ROOT_PASSWORD=a-long-password
options=(-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData)
# With one copy, slots would leave a bad disk, and later cases would find it empty.
flags=(d1 d2 d3 --replicas "$copies")
[ "$copies" = 3 ] || flags+=(--auto-rebalance=false)
case $type:$copies in
  btrfs:3) flags=(--minio 'd{1...3}' --port 3000) ;;
  tmpfs:1) flags+=(--host 10.99.0.1) && export KITTEN_URL=https://10.99.0.1:3000 KITTEN_TLS_CA=$scratch/ca.pem ;;
esac
pid=""
rounds=0
lacked_bytes=""
case_name=start

# ---------------------------------------------------------------- the server

kittenfs() { timeout 240 "$java" "${options[@]}" -jar "$jar" "$@"; }

start() {
  "$java" "${options[@]}" -jar "$jar" serve "${flags[@]}" >>log 2>&1 &
  pid=$!
}

stop() {
  kill "$pid"
  timeout 240 tail -s 0.1 --pid "$pid" -f /dev/null || fail "$case_name: the server does not stop"
  pid=""
}

send() { curl -q --noproxy '*' -s --no-progress-meter -m 60 ${KITTEN_TLS_CA:+--cacert "$KITTEN_TLS_CA"} -u "me:$KITTEN_TOKEN" "$@"; }

ask() { send -f "$KITTEN_URL$1" "${@:2}"; } # TARGET [OPTION...]

await() { # WHAT COMMAND...
  local until=$((SECONDS + 240))
  until "${@:2}" >/dev/null 2>&1; do
    kill -0 "$pid" || fail "$case_name: the server has ended"
    [ "$SECONDS" -lt "$until" ] || fail "$case_name: no $1: $(ask /problems)"
    sleep 0.5
  done
}

is_healthy() { [ "$(ask /problems)" = "[]" ] && ask /ready; }

reports() { [[ $(ask /problems) =~ \"disk-($1)\",\"text\":\"The\ disk\ $scratch/$2[\ /] ]]; } # PROBLEM DISK

# Writes 16 small and 16 large objects, notes those that are acknowledged, and requires so many of each.
writes() { # COUNT
  local direct=()
  rounds=$((rounds + 1))
  # Only here are copies written past the page cache, from a mebibyte on.
  [ "$type:$copies" != ext4:3 ] || direct=(-T huge "$KITTEN_URL/kv/box/huge-$rounds")
  send -m 3 -Z --parallel-immediate -w '\n%{http_code} %{url}\n' -T small "$KITTEN_URL/kv/box/small-$rounds-[1-16]" \
    -T large "$KITTEN_URL/kv/box/large-$rounds-[1-16]" "${direct[@]}" >answers || true
  sed -n 's/^20[01] /url = /p' answers >>acknowledged
  [ "$(grep -c '^20.*small' answers)" -ge "$1" ] && [ "$(grep -c '^20.*large' answers)" -ge "$1" ]
}

# Writes 12 objects of a mebibyte, and notes those that are acknowledged. An upload may get a 503 when the leader
# changes, as it can soon after a start. Then 12 more follow, after the pause that the server asks for.
write_huge() {
  for _ in 1 2 3; do
    send -Z -w '\n%{http_code} %{url}\n' -T huge "$KITTEN_URL/kv/box/cut-$((++rounds))-[1-12]" >answers || true
    sed -n 's/^201 /url = /p' answers >>acknowledged
    [ "$(grep -cE '^(201|503) ' answers)" -eq 12 ] || break
    grep -q '^503 ' answers || return 0
    sleep 1
  done
  fail "$case_name: $(cat answers)"
}

# Each object ends with this line, and the server checks the rest against its checksums.
readable() { head -n "$1" acknowledged | send -K - "${@:2}" | grep -c 'meow$' || true; } # COUNT OPTION...

reads_some() { [ "$(readable 32 -m 2 -Z --parallel-immediate)" -ge 12 ]; }

reads_all() { [ "$(readable 99999)" -eq "$(wc -l <acknowledged)" ]; }

reads_first() { [ "$(readable 32 --fail-early -f -m 3)" -eq 32 ]; }

# Leaves 16 small and 16 large values for undo.
deletes() {
  ask '/kv/undo/small-[1-16]' -m 3 -Z --fail-early -T small && ask '/kv/undo/large-[1-16]' -m 3 -Z --fail-early -T large &&
    ask '/kv/undo/{small,large}-[1-16]' -m 3 -Z --fail-early -X DELETE
}

undoes_all() {
  ask '/kv:undo?prefix=undo/' -X POST && [ "$(ask '/kv/undo/{small,large}-[1-16]' | grep -c 'meow$')" -eq 32 ]
}

keeps_bytes() { ask /workers | jq -en "input | map(.space.kept) | add == $1"; } # COUNT

home() { jq -rs 'max_by(.generation) | .master as $id | .disks[] | select(.id == $id) | .path[-2:]' d?/disks.json; }

workers_have() { ask /workers | jq -en "input | length == 3 and all(.slots >= $1)"; } # SLOTS

worker_at() { ask /workers | jq "map(select(.directory == \"$scratch/$1/worker\")) | last.index"; } # DISK

# ---------------------------------------------------------------- disks, their faults, and the first remedy of each

format() { # DISK
  mkdir -p "$1" away
  [ "$type" != tmpfs ] || { mount -t tmpfs -o size=160m,nr_inodes=4000 none "$1" && return; }
  rm -f "$1.image"
  truncate -s 400M "$1.image"
  if [ "$type" = ext4 ]; then mkfs.ext4 -q -m 0 -b 4096 -N 4000 "$1.image"; else mkfs.btrfs -q "$1.image" >/dev/null; fi
  mount -o loop "$1.image" "$1"
}

repair() { # DISK
  stop
  umount "$1"
  [ ! -f intact ] || mv intact "$1.image"
  [ "$type" != ext4 ] || e2fsck -p "$1.image" >/dev/null || [ $? -eq 1 ]
  mount -o loop "$1.image" "$1"
  start
}

fill() { dd if=/dev/zero bs=4k 2>/dev/null >>"$1/other/rest" || sync -f "$1"; } # DISK

cause_full() {
  lacked_bytes=yes
  mkdir "$1/other"
  fallocate -l $(($(df -B1 --output=avail "$1" | tail -n 1) - (8 << 20))) "$1/other/most"
  fill "$1"
  fill "$1"
}
remedy_full() { rm -r "$1/other" && sync -f "$1"; }

cause_no_inodes() { mkdir "$1/other" && ! touch "$1"/other/{1..4000} 2>/dev/null; }
remedy_no_inodes() { remedy_full "$1"; }

# Only ext4 can be made read-only while files are open for writing. Another mount hides the others.
cause_read_only() {
  case ${pid:+running}:$type in
    running:ext4) mount -o remount,abort "$1" ;;
    running:*) mount -o bind,ro "$1" "$1" ;;
    *) mount -o remount,ro "$1" ;;
  esac
}
remedy_read_only() { # DISK MOMENT
  case $2:$type in running:ext4) repair "$1" ;; running:*) umount -l "$1" ;; *) mount -o remount,rw "$1" ;; esac
}

cause_unmounted() { if [ "$type" = tmpfs ]; then mount --move "$1" away; else umount -l "$1"; fi; }
remedy_unmounted() {
  [ -z "$(ls -A "$1")" ] || fail "$case_name: something was written to the mount point"
  if [ "$type" = tmpfs ]; then mount --move away "$1"; else mount -o loop "$1.image" "$1"; fi
}

# The device loses all its blocks, as when its cable is pulled.
cause_read_error() {
  fsfreeze --freeze "$1"
  cp --sparse=always "$1.image" intact
  find "$1" -type f -not -path '*/blobs/*' -size +0 -exec dd if={} iflag=nocache count=0 status=none \;
  # A write between these two steps would extend the image again, and reads would return zeros instead of errors.
  truncate -s 0 "$1.image"
  losetup --set-capacity "$(findmnt -n -o SOURCE "$1")"
  fsfreeze --unfreeze "$1"
}
remedy_read_error() { repair "$1"; }

cause_frozen() { fsfreeze --freeze "$1"; }
remedy_frozen() { fsfreeze --unfreeze "$1"; }

# ---------------------------------------------------------------- cases

problem_of() { # FAULT
  case $1 in unmounted) say missing ;; read_error) say 'failed|read-only' ;; *) say "${1/_/-}" ;; esac
}

# Some faults show only when something is written. A full disk gains room when the server deletes old files.
is_reported() { # FAULT DISK
  ! reports "$(problem_of "$1")" "$2" || return 0
  [ "$1" != full ] || fill "$2"
  writes 0 && false
}

recovers() {
  await "health" is_healthy
  await "writes" writes 16
  await "reads of all that was acknowledged" reads_all
  [ -n "$lacked_bytes" ] || await "undo of all that was deleted" undoes_all
  lacked_bytes=""
  await "deletions" deletes
  say "ok - $case_name, after $SECONDS seconds"
}

check_fault() { # FAULT DISK MOMENT
  [ "$3" = running ] || stop
  "cause_$1" "$2"
  [ "$3" = running ] || start
  await "answer" ask /problems
  await "report" is_reported "$1" "$2"
  await "writes to the other disks" writes $((copies == 3 ? 16 : 6))
  case $copies:$1 in 3:* | *:full | *:no_inodes | *:read_only) await "reads" reads_first ;; *) await "reads" reads_some ;; esac
  await "decision of the master" ask /tokens -d "{\"name\": \"t$rounds\", \"rights\": [\"read\"]}"
  local token=t$rounds
  "remedy_$1" "$2" "$3"
  recovers
  [[ $(ask /tokens) = *"\"$token\""* ]] || fail "$case_name: a token is lost"
}

check_table() { # FAULT
  local role moment disk
  for moment in running start; do
    for role in master other; do
      case_name="$type, $copies copies: $1, $role disk, $moment"
      disk=$(home)
      [ $role = master ] || disk=d$((${disk#d} % 3 + 1))
      check_fault "$1" "$disk" $moment
    done
  done
}

# The databases go on meanwhile, because only the worker's own folder refuses writes.
case_passing_error() {
  chattr +i d2/worker d2/worker/identity.json
  await "event" eval "ask /events | grep 'The disk $scratch/d2 [^\"]*Operation not permitted'"
  chattr -i d2/worker d2/worker/identity.json
  recovers
}

case_emptied() {
  local worker
  worker=$(worker_at d2)
  cause_read_only d2
  await "report" is_reported read_only d2
  await "reads" reads_first
  await "remedy" eval "kittenfs status >status; grep -q '$scratch/d2 .*kittenfs cluster rm $worker' status"
  kittenfs cluster rm "$worker" 2>/dev/null
  stop
  umount d2
  flags=(d1 d3)
  start
  recovers
}

# The directory alone would bring back what was deleted or moved meanwhile.
case_overlay_away() {
  local host
  cause_read_only d2
  await "overlay" eval "[ \$(grep -l 'overlay_on.*-' d[13]/disks.json | wc -l) = 2 ]"
  host=$(dirname d?/overlay-*)
  stop
  remedy_read_only d2 running
  cause_unmounted "$host"
  start
  await "report" reports refused d2
  remedy_unmounted "$host"
  recovers
}

# Afterwards another disk fails, so the new one must have everything.
case_replaced() {
  local disk
  disk=$(home)
  umount -l "$disk"
  await "report" reports missing "$disk"
  format "$disk"
  kittenfs replace-disk "$disk" >/dev/null
  recovers
  check_fault unmounted "d$((${disk#d} % 3 + 1))" running
}

# All disks keep only what has reached the device, and each time another one stays away. So the copies on the two
# others must have everything.
case_power_cut() {
  local disk away
  for away in d1 d2 d3; do
    write_huge
    kill -9 "$pid"
    wait "$pid" 2>/dev/null || true
    for disk in d1 d2 d3; do cp --sparse=always $disk.image $disk.left; done
    for disk in d1 d2 d3; do
      umount $disk
      if mount -o loop $disk.left $disk; then
        mv $disk.left $disk.image
      else
        # Btrfs can fail to replay its own log, which dmesg reports as "failed to recover log trees".
        [ "$type" = btrfs ] || fail "$case_name: $disk cannot be mounted"
        say "warning - $case_name: the kernel cannot recover $disk, so that disk keeps its unsynced writes this time"
        rm $disk.left
        mount -o loop $disk.image $disk
      fi
      find $disk -name RUNNING -size +0 -exec sed -i 's/.*/another boot/' {} +
    done
    cause_unmounted $away
    start
    await "reads of all that was acknowledged" reads_all
    remedy_unmounted $away
    recovers
  done
}

# Large objects never reach the log of a frozen disk, so nothing there shows that the disk hangs.
case_frozen_leader() {
  local disk
  disk=$(ask "/workers/$(ask /groups | jq '.[0].leader')" | jq -r '.directory[-9:-7]')
  cause_frozen "$disk"
  await "large writes alone" ask '/kv/box/alone-[1-8]' -m 2 -Z --fail-early -T large
  remedy_frozen "$disk"
  recovers
}

begin_another() { # DIRECTORY...
  stop
  : >acknowledged
  flags=("$@")
  KITTEN_URL=http://127.0.0.1:3000
  start
  await "writes" writes 16
  await "deletions" deletes
}

# A store on one disk has the native engine, unless the file system has checksums.
case_alone() {
  format one
  begin_another one/data
  # Until the master has saved the worker's slots, a full disk would show only as the master's problem.
  await "health" is_healthy
  cause_full one
  send -X DELETE "$KITTEN_URL/kv/box/{small,large}-$rounds-[1-16]" >/dev/null
  await "report" is_reported full one
  stop
  fill one
  kittenfs serve one/data >refusal 2>&1 || true
  grep -q "one/data has no space left" refusal || fail "$case_name: $(cat refusal)"
  remedy_full one
  : >acknowledged
  start
  await "writes" writes 16
  await "deletions" deletes
  lacked_bytes=""
  cause_unmounted one
  await "report" reports missing one
  remedy_unmounted one
  recovers
}

case_rescued() {
  format old && format new
  begin_another old
  stop
  cause_read_only old
  flags=(old new)
  start
  await "reads" reads_all
  await "second worker" ask /workers/1
  await "removal" kittenfs cluster rm 0
  stop
  flags=(new)
  start
  recovers
}

case_flipped_bit() {
  format one
  begin_another one/data
  # So that the damaged page has only values, and nothing that a start needs.
  ask '/kv/other/[1-500]' -Z -X PUT -d "$(printf %01000d 0)" >/dev/null
  ask /kv/victim -X PUT -d the-value-that-is-damaged >/dev/null
  # A start writes the log to a table.
  stop && start && await "health" is_healthy && stop
  umount one
  grep -abo the-value-that-is-damaged one.image | cut -d : -f 1 | while read -r at; do
    printf T | dd of=one.image bs=1 seek="$at" conv=notrunc status=none
  done
  mount -o loop one.image one
  start
  await "readiness" ask /ready
  [ "$(send -o /dev/null -w '%{http_code}' "$KITTEN_URL/kv/victim")" = 500 ] || fail "$case_name: the read has not failed"
  await "report" eval "ask /problems | grep 'values-damaged.*$scratch/one'"
  # The damaged page may have a value of undo, so they are only counted.
  await "values of undo" keeps_bytes $((16 * $(cat small large | wc -c)))
  say "ok - $case_name"
}

case_subvolumes() {
  format pool
  for n in 1 2 3; do btrfs -q subvolume create pool/$n; done
  begin_another pool/{1,2,3}
  grep -q "pool/2 are on one file system" log || fail "$case_name: there is no warning"
  [ "$(ask / | jq .usable_bytes)" -lt $((400 << 20)) ] || fail "$case_name: the room is counted several times"
  recovers
}

# The namespaces could not end with a frozen disk.
finish() {
  local status=$? disk
  for disk in d1 d2 d3; do ! mountpoint -q $disk || fsfreeze --unfreeze $disk 2>/dev/null || true; done
  # Java writes its threads to the log.
  [ $status -eq 0 ] || [ -z "$pid" ] || ! kill -QUIT "$pid" || sleep 2
  [ -z "$pid" ] || kill -9 "$pid" || true
  umount -ql ./*/ || true
  rm -f ./*.image intact
  if [ $status -eq 0 ]; then rm -rf "$scratch"; else say "$case_name has failed; see $scratch/log" >&2; fi
}

# Btrfs has no limit on inodes, and tmpfs no device that could fail or freeze.
[ -n "$cases" ] || case $type:$copies in
  ext4:1) cases=passing_error,full,no_inodes,read_only,unmounted,read_error,frozen,emptied ;;
  ext4:3) cases=power_cut,frozen_leader,passing_error,full,no_inodes,read_only,unmounted,read_error,frozen ;;
  btrfs:1) cases=full,read_only,unmounted,read_error,frozen,flipped_bit,subvolumes ;;
  btrfs:3) cases=power_cut,full,read_only,unmounted,read_error,frozen,replaced ;;
  tmpfs:1) cases=full,no_inodes,read_only,unmounted,overlay_away,alone,rescued ;;
  tmpfs:3) cases=full,no_inodes,read_only,unmounted,replaced ;;
esac

cd "$scratch"
trap finish EXIT
ip link set lo up
ip address add 10.99.0.1/32 dev lo
say meow >small
printf '%070000d meow\n' 0 >large
printf '%01100000d meow\n' 0 >huge
for disk in d1 d2 d3; do format $disk; done
start
[ -z "${KITTEN_TLS_CA:-}" ] || await "certificate" cp d1/tls/ca.pem .
await "health" is_healthy
[ "$(ask / | jq .replicas)" = "$copies" ] || fail "the store has not $copies copies"
if [ "$copies" = 1 ]; then
  # A disk that has started a second after the others has no slots yet, and a fault would not show on it.
  await "third worker" workers_have 0
  await "rebalance" ask /rebalance -X POST
  await "equal shares" workers_have 341
fi
await "writes" writes 16
await "deletions" deletes
for name in ${cases//,/ }; do
  case_name="$type, $copies copies: $name"
  if declare -F "case_$name" >/dev/null; then "case_$name"; else check_table "$name"; fi
done
