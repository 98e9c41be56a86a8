# shellcheck shell=bash
# Functions that the tests share, and those of scripts/lib.sh, whose rules apply here too. Sourced, never run.

# shellcheck source=scripts/lib.sh
. "${BASH_SOURCE[0]%/*}/../scripts/lib.sh"

# Exits with the status that .ci/run shows as "NOT RUN".
cannot_run() { # REASON
  say "$1" >&2
  exit 77
}

check_seed() {
  case $1 in '' | *[!0-9]* | ???????????????????*) usage_error "a seed is a whole number, not \"$1\"" ;; esac
}

# Builds the programs that are among the tests, if they are missing or old.
build_tests_if_needed() { # JAVA LOG
  local built=$ROOT/e2e/target/classpath
  if [ ! -f "$built" ] || is_stale "$(jar_of app)" ||
    [ -n "$(find "$ROOT"/{,common/}*/src/test -type f -newer "$built" 2>/dev/null)" ]; then
    say "building KittenFS and its tests, which takes some minutes the first time ..."
    build_modules "$1" "$2" "$ROOT" e2e
    touch "$built" "$(jar_of app)" "$(jar_of worker)" "$(jar_of master)"
  fi
}

classpath_of_tests() {
  echo "$ROOT/e2e/target/test-classes:$(cat "$ROOT/e2e/target/classpath")"
}

# Compiles only the files that a patch changes, into DIRECTORY/classes. In a subshell, for its cd.
compile_patch() ( # JAVA PATCH DIRECTORY CLASSPATH
  need git
  need_build_tools "$1"
  mkdir "$3/patched"
  sed -n 's|^--- a/||p' "$2" | tr -d '\r' >"$3/files"
  tar -C "$ROOT" -cf - -T "$3/files" | tar -xf - -C "$3/patched"
  cd "$3/patched" || exit
  GIT_CEILING_DIRECTORIES=$3 git apply "$2" || fail "the patch does not fit these sources"
  find . -name '*.java' -exec "${JAVA_HOME:+$JAVA_HOME/bin/}javac" -J-XX:TieredStopAtLevel=1 -proc:none \
    -d "$3/classes" -cp "$4" {} + || fail "the patched sources do not compile"
)

fail_with_log() { # WHAT LOG
  {
    printf 'error: %s\n' "$1"
    printf 'The last lines of %s:\n' "$2"
    tail -n 20 "$2" 2>/dev/null | sed 's/^/  | /'
  } >&2
  exit 1
}
