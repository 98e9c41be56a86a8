#!/usr/bin/env bash
# Tests the tests: plants each fault, and requires that the class in its line "Found by" then fails.
# usage: planted.sh [PATCH...]     those in simulation/src/test/planted by default
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=tests/lib.sh
. "${self%/*}/lib.sh"
# shellcheck source=tests/checks.sh
. "${self%/*}/checks.sh"

help_if_asked "$@"
[ $# -gt 0 ] || set -- "$ROOT"/simulation/src/test/planted/*.patch
java=$(find_java)
mkdir -p "$ROOT/target"
build_tests_if_needed "$java" "$ROOT/target/build.log"
results=$(mktemp -d)
trap 'rm -rf "$results"' EXIT
# shellcheck disable=SC2034
part=""

is_found() { # PATCH CLASS
  local scratch source module classpath
  scratch=$(mktemp -d "$results/patch.XXXXXX")
  source=$(find "$ROOT"/{,common/}*/src/test/java -name "$2.java")
  [ -f "$source" ] || fail "there must be exactly one test class \"$2\""
  module=${source%/src/test/java/*}
  classpath=$module/target/test-classes:$(classpath_of_tests)
  compile_patch "$java" "$1" "$scratch" "$classpath"
  source=${source#*/src/test/java/}
  source=${source%.java}
  cd "$module"
  "$java" -ea -cp "$scratch/classes:$classpath" org.junit.platform.console.ConsoleLauncher execute --fail-fast \
    --disable-ansi-colors --select-class "${source//\//.}" >"$scratch/log" 2>&1 || true
  # Not by the exit status, which is also 1 if Java could not start the tests.
  grep -Eq '^\[ +[1-9][0-9]* tests failed' "$scratch/log" || fail_with_log "$2 did not fail" "$scratch/log"
}

for patch in "$@"; do
  class=$(sed -n 's/^Found by: \([A-Za-z0-9]*\).*/\1/p' "$patch")
  check "$class finds ${patch##*/}" is_found "$(readlink -f "$patch")" "$class"
done
list_failures
require_all_passed "planted faults"
say "planted faults: all $(passed) were found"
