# shellcheck shell=bash
# Independent checks, which all run even if one fails. Sourced after lib.sh, never run. The script that sources it sets
# results to the directory that collects their titles, and part to a prefix for each title.

# In processes that end after seconds, the second compiler of Java takes two fifths of the processor time for no gain.
SHORT_LIFE=-XX:TieredStopAtLevel=1
export JAVA_TOOL_OPTIONS=$SHORT_LIFE

# check TITLE COMMAND...: runs the command in a subshell, which ends at the first failure. Its variables and its exit
# trap do not affect other checks.
check() {
  local title=$1 status
  shift
  # Inside an if, set -e would have no effect on the command.
  set +e
  (
    set -e
    "$@"
  )
  status=$?
  set -e
  if [ "$status" -eq 0 ]; then
    say "ok - $title"
    # shellcheck disable=SC2154
    printf '%s%s\n' "$part" "$title" >>"$results/passed"
  else
    printf 'FAILED: %s\n' "$title" >&2
    printf '%s%s\n' "$part" "$title" >>"$results/failed"
  fi
}

# A check that all later ones depend on: if it fails, the script ends.
set_up() { # TITLE COMMAND...
  check "$@"
  [ ! -f "$results/failed" ] || ! grep -qxF "$part$1" "$results/failed" || exit 1
}

# Prints the titles of the failed checks.
list_failures() { [ ! -f "$results/failed" ] || sed 's/^/FAILED: /' "$results/failed" >&2; }

# Ends the script unless all checks passed.
require_all_passed() { # WHAT_WAS_TESTED
  [ ! -f "$results/failed" ] || fail "$1: $(($(wc -l <"$results/failed"))) checks failed, $(passed) passed"
}

passed() { if [ -f "$results/passed" ]; then printf '%s' $(($(wc -l <"$results/passed"))); else printf 0; fi; }

contains() { # TEXT WORDS
  case $1 in *"$2"*) ;; *)
    say "$1"
    fail "the output lacks \"$2\""
    ;;
  esac
}

# refuses WORDS COMMAND...: the command fails and its output has the words.
refuses() {
  local words=$1 output
  shift
  if output=$("$@" 2>&1); then
    say "$output"
    fail "it should have failed: $*"
  fi
  contains "$output" "$words"
}

command_line_of() { # PID
  if [ -r "/proc/$1/cmdline" ]; then
    tr '\0' ' ' <"/proc/$1/cmdline" 2>/dev/null || true
  else
    ps -ww -o command= -p "$1" 2>/dev/null || true
  fi
}
