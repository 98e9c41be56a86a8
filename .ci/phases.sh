# shellcheck shell=bash
# For .ci/run: runs phases, keeps their test reports in target/reports, and sums them up. Sourced, never run.

CANNOT_RUN=77 # the exit status of a check that this machine lacks something for
REPORTS=$ROOT/target/reports

reports() { find "$1" -name 'TEST-*.xml' -type f "${@:2}"; } # DIRECTORY

# Prints the value of an attribute in each report, with the name of its class.
attribute() { # DIRECTORY ATTRIBUTE
  reports "$1" -exec grep -h -m 1 '<testsuite ' {} + | sed -n "s/.* name=\"\([^\"]*\)\".* $2=\"\([0-9.]*\)\".*/\2 \1/p"
}

count() { attribute "$1" "$2" | awk '{ sum += $1 } END { print sum + 0 }'; } # DIRECTORY ATTRIBUTE

failed_tests() { echo $(($(count "$1" failures) + $(count "$1" errors))); } # DIRECTORY

begin_phases() {
  rm -rf "$REPORTS"
  mkdir -p "$REPORTS"
  touch "$REPORTS"/{phases,failed-scripts}
}

# Sets "used" to the processor seconds of all children that have ended. A subshell would have none.
count_processor_time() {
  times >"$phase_reports/times"
  used=$(awk -F '[ms ]+' 'NR == 2 { printf "%d", 60 * ($1 + $3) + $2 + $4 }' "$phase_reports/times")
  rm "$phase_reports/times"
}

note_phase() { # SECONDS PROCESSOR_SECONDS RESULT SUITE NAME
  printf '%7d  %9d  %6d  %-7s  %-10s  %s\n' "$1" "$2" $SECONDS "$3" "$4" "${5:0:70}" | tee -a "$REPORTS/phases"
}

# Runs a command, and sets last_status to its exit status and last_result to ok, FAILED or "NOT RUN". The command
# writes its reports to $phase_reports. Its output goes there, too, if "is_quiet" is true.
phase() { # SUITE NAME COMMAND...
  local suite=$1 name=$2 began=$SECONDS number=1 used before phase_reports
  shift 2
  while [ -d "$REPORTS/$suite-$number" ]; do number=$((number + 1)); done
  phase_reports=$REPORTS/$suite-$number
  mkdir "$phase_reports"
  say "=== $suite: $name"
  count_processor_time
  before=$used last_status=0 last_result=ok
  if "${is_quiet:-false}"; then
    "$@" </dev/null >"$phase_reports/output.txt" 2>&1 || last_status=$?
  else
    "$@" </dev/null || last_status=$?
  fi
  count_processor_time
  if [ "$(failed_tests "$phase_reports")" -gt 0 ]; then
    last_result=FAILED
  elif [ "$last_status" -eq "$CANNOT_RUN" ]; then
    last_result="NOT RUN"
  elif [ "$last_status" -ne 0 ]; then
    last_result=FAILED
    say "$suite: $name" >>"$REPORTS/failed-scripts"
  fi
  [ "$last_result" = ok ] || [ ! -f "$phase_reports/output.txt" ] || tail -v -n 100 "$phase_reports/output.txt"
  note_phase $((SECONDS - began)) $((used - before)) "$last_result" "$suite" "$name"
}

# Prints the phases, the slowest and the failed classes, and last the line that sums up the tests. Then exits.
end_phases() {
  local failed failed_scripts skipped untested
  cd "$REPORTS" || exit
  printf '\nseconds  test class, the 20 slowest\n'
  attribute . time | sort -rn | awk 'NR <= 20 { printf "%7.1f  %s\n", $1, $2 }'
  printf '\nseconds  processor   ended  result   suite       phase\n'
  cat phases
  printf '%7d  %9d  in all\n' $SECONDS "$(awk '{ sum += $2 } END { print sum }' phases)"
  { attribute . failures && attribute . errors; } | awk '$1 > 0 { print "FAILED: " $2 }' | sort -u
  sed 's/^/FAILED: /' failed-scripts
  ! grep -q '  earlier  ' phases || say "earlier: passed in an earlier run with the same inputs. --fresh runs it again."
  untested=$(grep -c '  NOT RUN  ' phases || true)
  [ "$untested" -eq 0 ] || say "NOT RUN: this machine lacks something for $untested of the phases. Their output names it."
  failed=$(failed_tests .) skipped=$(count . skipped) failed_scripts=$(wc -l <failed-scripts)
  say "$(($(count . tests) - failed - skipped)) passed, $((failed + failed_scripts)) failed, $skipped skipped"
  [ $((failed + failed_scripts)) -eq 0 ] || exit 1
  [ "$untested" -eq 0 ] || exit "$CANNOT_RUN"
}
