#!/usr/bin/env bash
# Runs the functional tests of MinIO's libraries against kittenfs serve --minio, and makes each call of their admin clients.
# usage: tests/minio-tests.sh run [SUITE...]     (fails unless the failures are those in tests/minio-tests/failures.txt)
#        tests/minio-tests.sh minio [SUITE...]   (prints the results of MinIO instead; needs minio)
# The suites are py, js, java, py-admin and java-admin. KITTEN_MINIO_TESTS names a directory outside this project, with:
#   minio-py/tests/functional/tests.py              of 7.2.20; PYTHON (python3) must have that version of the package minio
#   minio-js/tests/functional/functional-tests.js   of 8.0.7
#   minio-js/node_modules                           with minio 8.0.7, mocha, and the packages that those tests import
#   minio-java/classes                              the compiled classes of the directory functional of 8.6.0
#   minio-java/lib                                  the jars of their class path, with minio and minio-admin 8.6.0
# The tests run in a network of their own, which has only loopback; that needs Linux with unshare and ip. They also need
# node, jq and a JDK. Exit status 77: no test failed, but a suite lacks its sources or a program.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
here=$root/tests/minio-tests
jar=$root/app/target/kittenfs.jar
sources=${KITTEN_MINIO_TESTS:+$(realpath -m "$KITTEN_MINIO_TESTS")}
python=${PYTHON:-python3}
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
# How many tests of each suite must pass, so that one that ends early or skips tests fails.
declare -A least=([py]=46 [js]=237 [java]=94 [py-admin]=33 [java-admin]=27)

usage() { sed -n -e 1d -e '/^#/!q' -e 's/^# \{0,1\}//p' "$0"; }

fail() { echo "error: $*" >&2 && exit 1; }

cannot_run() { echo "cannot run: $*. See tests/minio-tests.sh --help" >&2 && exit 77; }

need_files() { # PATH...
  local path
  for path; do [ -e "$sources/$path" ] || cannot_run "$sources/$path is missing"; done
}

need_programs() { # PROGRAM...
  local program
  for program; do command -v "$program" >/dev/null || cannot_run "$program is missing"; done
}

need_suite() { # SUITE
  case $1 in
    py*)
      need_files minio-py/tests/functional/tests.py
      "$python" -c 'import minio; assert minio.__version__ == "7.2.20"' 2>/dev/null || cannot_run "$python lacks minio 7.2.20"
      ;;
    js)
      need_files minio-js/{tests/functional/functional-tests.js,node_modules/minio,node_modules/mocha}
      need_programs node jq
      ;;
    java*)
      need_files minio-java/{classes/FunctionalTest.class,lib/minio-8.6.0.jar,lib/minio-admin-8.6.0.jar}
      need_programs "$java" "${java}c"
      ;;
  esac
}

stop() {
  kill "$server" 2>/dev/null || true
  wait "$server" || true
  rm -rf "$work"
}

start() { # run|minio
  work=$(mktemp -d)
  # Without SERVER_ENDPOINT, the suites would use a public server.
  export SERVER_ENDPOINT=127.0.0.1:9000 ACCESS_KEY=admin SECRET_KEY=a-password ENABLE_HTTPS=0 MINT_MODE=full no_proxy='*'
  local command=("$java" -jar "$jar" serve --minio --host 127.0.0.1 --port 9000)
  [ "$1" = run ] || command=(minio server --address "$SERVER_ENDPOINT")
  HOME=$work MINIO_UPDATE=off MINIO_BROWSER=off MINIO_ROOT_USER=$ACCESS_KEY MINIO_ROOT_PASSWORD=$SECRET_KEY \
    "${command[@]}" "$work/data" >"$work/log" 2>&1 &
  server=$!
  trap stop EXIT
  curl -fs --retry 60 --retry-delay 1 --retry-connrefused "http://$SERVER_ENDPOINT/minio/health/cluster" >/dev/null ||
    fail "the server did not start: $(cat "$work/log")"
}

results_of_js() {
  ln -s "$sources/minio-js/node_modules" node_modules
  # The tests import the library's TypeScript, for which the package has JavaScript.
  sed -E "s|'\.\./\.\./src/(.*)\.ts'|'./node_modules/minio/dist/esm/\1.mjs'|" \
    "$sources/minio-js/tests/functional/functional-tests.js" >tests.mjs
  # Its exit status is the number of failures.
  node node_modules/mocha/bin/mocha.js --exit --reporter json --reporter-option output=report.json tests.mjs >&2 || true
  # Titles have random names, which the list cannot know.
  jq -r '(.passes[] | ["PASSED", .fullTitle]), (.pending[] | ["SKIPPED", .fullTitle]),
      (.failures[] | ["FAILED", .fullTitle, .err.message // ""])
    | .[1] |= (sub("^functional tests "; "") | gsub("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"; "ID"))
    | map(gsub("\\s+"; " ") | rtrimstr(" ")) | join("\t")' report.json
}

# Prints a line for each test, with tabs between PASSED, FAILED, SKIPPED or REFUSED, its name, and any message.
results_of() { # SUITE
  local class_path="$sources/minio-java/classes:$sources/minio-java/lib/*"
  case $1 in
    py) "$python" -B "$here/functional_tests.py" "$sources/minio-py/tests/functional" ;;
    py-admin) "$python" -B "$here/admin_calls.py" ;;
    js) results_of_js ;;
    java) "$java" -XX:TieredStopAtLevel=1 -cp "$class_path" "$here/FunctionalTests.java" ;;
    java-admin) "$java" -XX:TieredStopAtLevel=1 -cp "$class_path" "$here/AdminCalls.java" ;;
  esac
}

# Fails unless the failures are the listed ones, and enough tests passed.
compare() { # SUITE RESULTS
  awk -F '\t' -v suite="$1" -v least="${least[$1]}" '
    function problem(text) { print "error: " suite ": " text; status = 1 }
    NR == FNR {
      if (/^(Stays out: (SSE-C|SSE-S3|Select|brokers|ACLs|replication|storage classes|stored parts)|Limit in docs\/[a-z0-9-]+\.md|Error of the suite, also on MinIO)[.:]/) reason = $0
      else if (!/^  /) reason = ""
      else if (index($0, "  " suite ": ") == 1) {
        listed[substr($0, length(suite) + 5)] = 1
        if (!reason) problem("listed without a valid reason:" $0)
      }
      next
    }
    { count[$1]++ }
    $1 == "FAILED" { failed[$2] = 1; if (!($2 in listed)) problem("failed: " $2 ": " $3) }
    END {
      for (name in listed) if (!(name in failed)) problem("listed, but did not fail: " name)
      if (count["PASSED"] < least) problem("fewer than " least " passed")
      printf "%s: %d passed, %d failed, %d skipped, %d refused by name\n",
        suite, count["PASSED"], count["FAILED"], count["SKIPPED"], count["REFUSED"]
      exit status
    }' "$here/failures.txt" "$2"
}

run() { # run|minio SUITE
  need_suite "$2"
  ip link set lo up
  start "$1"
  mkdir "$work/tests"
  (cd "$work/tests" && TMPDIR=$PWD results_of "$2") >"$work/results" 2>"$work/errors" ||
    fail "$2 ended early: $(tail -20 "$work/errors")"
  if [ "$1" = run ]; then compare "$2" "$work/results"; else sed "s/^/$2\t/" "$work/results"; fi
}

# Gives each suite a network and a server of its own.
run_all() { # run|minio SUITE...
  local suite status=0
  for suite in "${@:2}"; do [ -n "${least[$suite]:-}" ] || fail "there is no suite $suite"; done
  [ -n "$sources" ] || cannot_run "KITTEN_MINIO_TESTS does not name the directory with the tests of MinIO's libraries"
  need_programs unshare ip curl
  unshare --map-root-user --net true || cannot_run "this user cannot create a network namespace"
  if [ "$1" = minio ]; then need_programs minio; else [ -f "$jar" ] || fail "$jar is missing. Build it with mvn package"; fi
  for suite in "${@:2}"; do
    unshare --map-root-user --net bash "$0" run-in-this-network "$1" "$suite" ||
      status=$(($? == 77 && status != 1 ? 77 : 1))
  done
  return "$status"
}

case ${1:-}:$# in
  run:1) run_all run py js java py-admin java-admin ;;
  # The admin calls would stop MinIO.
  minio:1) run_all minio py js java ;;
  run:* | minio:*) run_all "$@" ;;
  run-in-this-network:3) run "$2" "$3" ;;
  -h:1 | --help:1) usage ;;
  *) usage >&2 && exit 2 ;;
esac
