#!/usr/bin/env bash
# Tests whether KittenFS loses or mixes up data when things fail: starts one cluster after another on this machine,
# injects faults while clients read and write, checks every response, and writes a report.
# usage: torture.sh [--minutes M] [--seed N] [--replicas 1|3] [--patch FILE]
# Runs for 5 minutes by default. The output names the seed of each cluster; --seed N repeats most of its faults.
# Clusters keep three copies of each value and one in turn; --replicas selects one of the two. --patch tests a copy of
# the sources with a patch, such as those in simulation/src/test/planted, and ends at the first error.
# As root on Linux, processes, networks, disks and power can fail; elsewhere it lists what cannot.
# Affects nothing else on this machine. Do not build while it runs. Exits with 3 if it found an error.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=tests/lib.sh
. "${self%/*}/lib.sh"

help_if_asked "$@"
minutes=5
seed=$((RANDOM * 32768 + RANDOM + 1))
patch=""
options=()
while [ $# -gt 0 ]; do
  case $1 in
    --minutes | --seed | --replicas | --patch) [ $# -ge 2 ] || usage_error "$1 needs a value" ;;
    *) usage_error "there is no $1" ;;
  esac
  case $1 in
    --minutes)
      check_number "the number of minutes" "$2" 10000
      [ "$2" -gt 0 ] || usage_error "the number of minutes is at least 1"
      minutes=$2
      ;;
    --seed)
      check_seed "$2"
      seed=$2
      ;;
    --replicas)
      check_replicas "$2"
      options+=(--replicas "$2")
      ;;
    --patch)
      [ -f "$2" ] || usage_error "there is no file $2"
      patch=$(readlink -f "$2")
      options+=(--until-wrong)
      ;;
  esac
  shift 2
done

java=$(find_java)
KITTEN_HOME=$(make_home)
report=$KITTEN_HOME/torture/$(date +%Y%m%d-%H%M%S)-seed-$seed
mkdir -p "$report"
# Debian keeps the programs that make networks and disks fail outside the PATH of users.
PATH=$PATH:/usr/sbin:/sbin

# Removes the patched sources and the disk images, which are large, also after Ctrl-C.
trap 'rm -rf "$report/patched" "$report"/*/*.disk "$report"/*/*.disk.left' EXIT

build_tests_if_needed "$java" "$report/build.log"
tree=$ROOT
if [ -n "$patch" ]; then
  need git
  say "building KittenFS with ${patch##*/} ..."
  tree=$report/patched
  mkdir "$tree"
  (cd "$ROOT" && tar --exclude=target --exclude=.git -cf - .) | tar -xf - -C "$tree"
  (cd "$tree" && GIT_CEILING_DIRECTORIES=$report git apply "$patch") || fail "the patch does not fit these sources"
  build_modules "$java" "$report/build.log" "$tree" app
fi

# Runs in new namespaces for mounts, processes and, if the command ip is installed, the network. They end with it.
enter=()
own=(--mount --pid --fork --kill-child --mount-proc)
! command -v ip >/dev/null || own+=(--net)
if unshare "${own[@]}" true 2>/dev/null; then
  enter=(unshare "${own[@]}")
elif unshare --user --map-root-user "${own[@]}" true 2>/dev/null; then
  enter=(unshare --user --map-root-user "${own[@]}")
fi
[ ${#enter[@]} -eq 0 ] || options+=(--own-namespaces)
[ ! -t 1 ] || options+=(--terminal)

# Java writes its crash reports to the current directory.
cd "$report"
say "torturing KittenFS for $minutes min, from seed $seed on; Ctrl-C ends it"
status=0
${enter[@]+"${enter[@]}"} "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx512m \
  -Dorg.slf4j.simpleLogger.defaultLogLevel=warn \
  -Dkittenfs.app.jar="$tree/app/target/kittenfs.jar" \
  -cp "$(classpath_of_tests)" io.kittenfs.e2e.torture.Torture \
  --directory "$report" --seed "$seed" --minutes "$minutes" ${options[@]+"${options[@]}"} || status=$?
exit "$status"
