# shellcheck shell=bash
# For .ci/run: runs phases, keeps their test reports in target/reports, and sums them up. Sourced, never run.

CANNOT_RUN=77 # the exit status of a check that this machine lacks something for

reports() { find "$1" -path '*/target/*-reports/TEST-*.xml' ! -path "$1/target/reports/*" -type f "${@:2}"; } # DIRECTORY

# Prints the value of an attribute in each report, with the name of its class.
attribute() { # DIRECTORY ATTRIBUTE
  reports "$1" -exec grep -h -m 1 '<testsuite ' {} + | sed -n "s/.* name=\"\([^\"]*\)\".* $2=\"\([0-9.]*\)\".*/\2 \1/p"
}

count() { attribute "$1" "$2" | awk '{ sum += $1 } END { print sum + 0 }'; } # DIRECTORY ATTRIBUTE

failed_tests() { echo $(($(count "$1" failures) + $(count "$1" errors))); } # DIRECTORY

report_directories() { find . -path ./target -prune -o -path '*/target/*-reports' -type d -prune -print; }

begin_phases() {
  phases=0 failed_scripts=0 untested=0 last_status=0
  # Reports of an earlier build would be counted, too.
  report_directories | xargs rm -rf target/reports
  mkdir -p target/reports
}

# Sets "used" to the processor seconds of all children that have ended. A subshell would have none.
count_processor_time() {
  times >target/times
  used=$(awk -F '[ms ]+' 'NR == 2 { printf "%d", 60 * ($1 + $3) + $2 + $4 }' target/times)
}

# Runs a command, notes its result, and sets last_status to its exit status.
phase() { # SUITE NAME COMMAND...
  local suite=$1 name=$2 began=$SECONDS result=ok used before directory kept
  shift 2
  say "=== $suite: $name"
  count_processor_time
  before=$used last_status=0
  "$@" </dev/null || last_status=$?
  count_processor_time
  if [ "$(failed_tests .)" -gt 0 ]; then
    result=FAILED
  elif [ "$last_status" -eq "$CANNOT_RUN" ]; then
    result="NOT RUN" untested=$((untested + 1))
  elif [ "$last_status" -ne 0 ]; then
    result=FAILED failed_scripts=$((failed_scripts + 1))
  fi
  printf '%7d  %9d  %-7s  %-10s  %s\n' $((SECONDS - began)) $((used - before)) "$result" "$suite" "${name:0:80}" |
    tee -a target/reports/phases
  phases=$((phases + 1))
  kept=target/reports/$phases-$suite
  for directory in $(report_directories); do
    mkdir -p "$kept/${directory%/*}"
    mv "$directory" "$kept/$directory"
  done
}

# Prints the phases, the slowest and the failed classes, and last the line that sums up the tests. Then exits.
end_phases() {
  local failed skipped
  cd target/reports || exit
  printf '\nseconds  test class, the 20 slowest\n'
  attribute . time | sort -rn | awk 'NR <= 20 { printf "%7.1f  %s\n", $1, $2 }'
  printf '\nseconds  processor  result   suite       phase\n'
  cat phases
  printf '%7d  in all\n' $SECONDS
  { attribute . failures && attribute . errors; } | awk '$1 > 0 { print "FAILED: " $2 }' | sort -u
  [ "$untested" -eq 0 ] || say "NOT RUN: this machine lacks something for $untested of the phases. Their output names it."
  failed=$(failed_tests .) skipped=$(count . skipped)
  say "$(($(count . tests) - failed - skipped)) passed, $((failed + failed_scripts)) failed, $skipped skipped"
  [ $((failed + failed_scripts)) -eq 0 ] || exit 1
  [ "$untested" -eq 0 ] || exit "$CANNOT_RUN"
}
