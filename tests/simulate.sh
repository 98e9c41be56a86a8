#!/usr/bin/env bash
# Runs clusters in a simulation: the real master, workers and stores in virtual time, with 1,000 requests and random
# faults for each seed. Checks every response, and ends at the first seed with an error.
# usage: simulate.sh [--seeds COUNT] [--seed FIRST] [--patch FILE] [--fresh] [--promises | --accounts | --events]
# Runs 100 seeds from 1 on by default. A seed repeats its run exactly, as long as the sources are the same.
# Seeds that have passed with these sources are left out, so an interrupted run goes on; --fresh runs them again.
# --promises runs days of a store with thieves, recoveries and a restore instead.
# --accounts runs a year in which accounts change while machines are away.
# --events runs weeks in which rules and buckets change, and the receiver of their events fails.
# --patch tests the sources with a patch, such as those in simulation/src/test/planted. Exits with 3 if it found an error.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=tests/lib.sh
. "${self%/*}/lib.sh"
# shellcheck source=tests/passes.sh
. "${self%/*}/passes.sh"

help_if_asked "$@"
seeds=100
seed=1
patch=""
is_fresh=false
run=random
while [ $# -gt 0 ]; do
  case $1 in
    --seeds | --seed | --patch) [ $# -ge 2 ] || usage_error "$1 needs a value" ;;
    --fresh) is_fresh=true && shift && continue ;;
    --promises | --accounts | --events) run=${1#--} && shift && continue ;;
    *) usage_error "there is no $1" ;;
  esac
  case $1 in
    --seeds)
      check_number "the number of seeds" "$2" 99999
      [ "$2" -gt 0 ] || usage_error "the number of seeds is at least 1"
      seeds=$2
      ;;
    --seed)
      check_seed "$2"
      seed=$2
      ;;
    --patch)
      [ -f "$2" ] || usage_error "there is no file $2"
      patch=$(readlink -f "$2")
      ;;
  esac
  shift 2
done

java=$(find_java)
# Before the build, so that a file that is edited meanwhile does not count as tested.
passed=()
if ! "$is_fresh" && [ -z "$patch" ] && git -C "$ROOT" ls-files --error-unmatch pom.xml >/dev/null 2>&1; then
  mkdir -p "$PASSES"
  passed=("$(pass_file "$run" "$(hash_of_files "${PRODUCT[@]}" '*/src/test/*' ':!*Test.java' ':!*IT.java' ':!e2e')")")
fi
mkdir -p "$ROOT/target"
build_tests_if_needed "$java" "$ROOT/target/build.log"
classpath=$(classpath_of_tests)

# In memory where that is possible: the nodes sync many small files.
parent=/dev/shm
[ -w "$parent" ] || parent=${TMPDIR:-/tmp}
scratch=$(mktemp -d "$parent/kittenfs-simulation.XXXXXX")
trap 'rm -rf "$scratch"' EXIT

if [ -n "$patch" ]; then
  compile_patch "$java" "$patch" "$scratch" "$classpath"
  classpath=$scratch/classes:$classpath
fi

# The journals of failed seeds go to simulation/target/simulations.
cd "$ROOT/simulation"
# A large young generation outlasts most of what a seed allocates; less inlining saves compile time.
"$java" -ea:io.kittenfs... -XX:+UseParallelGC -Xmn700m -Xmx1500m -XX:FreqInlineSize=120 -XX:InlineSmallCode=1000 -XX:MaxInlineLevel=9 \
  -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Dkittenfs.run="$run" \
  -cp "$classpath" io.kittenfs.simulation.ManyRuns "$scratch" "$seed" "$seeds" ${passed[@]+"${passed[@]}"}
