#!/usr/bin/env bash
# Runs the selection of ceph/s3-tests that docs/s3-operations.md describes against kittenfs serve or MinIO, or compares two runs.
# usage: tests/s3-tests.sh run CHECKOUT [JAR] >RESULTS     (CHECKOUT is a clone of s3-tests outside this project)
#        tests/s3-tests.sh minio CHECKOUT >RESULTS         (needs minio and mc)
#        tests/s3-tests.sh compare BEFORE AFTER            (fails if a test that passed before does not pass now)
# The figures in the manual are those of s3-tests at 8f0ae7b.
# PYTHON (python3) needs the packages of the checkout's requirements.txt, and pytest-timeout. The tests run in a network
# of their own, which has only loopback; that needs Linux with unshare and ip. KITTEN_STRICT_BUCKETS is true by default.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
url=http://127.0.0.1:3000
left_out="encryption or sse_ or logging
  or website or iam or cloud_ or public_block or block_public or ignore_public or bucket_ownership
  or create_bucket_bucket_owner or object_writer"
# These wait for days to pass, which only Ceph can shorten.
slow="lifecycle_expiration or lifecycle_transition"

usage() { sed -n -e 1d -e '/^#/!q' -e 's/^# \{0,1\}//p' "$0"; }

fail() { echo "error: $*" >&2 && exit 1; }

# Prints the section of a user, with a new token.
user() { # SECTION NAME
  printf '[%s]\nuser_id = %s\ndisplay_name = %s\nemail = %s@example.com\ntenant = none\n' "$1" "$2" "$2" "$2"
  if [ "$program" = minio ]; then
    { mc admin user add it "$2" "$2-secret" && mc admin policy attach it readwrite --user "$2"; } >/dev/null
    printf 'access_key = %s\nsecret_key = %s-secret\n' "$2" "$2"
    return
  fi
  curl -fsS --noproxy '*' -H "Authorization: Bearer $(cat "$work/secret")" \
    -d "{\"name\": \"$2\", \"rights\": [\"admin\"]}" "$url/tokens?pretty" |
    sed -nE 's/.*"(access_key|secret_key)" *: *"([^"]*)".*/\1 = \2/p'
}

configuration() {
  printf '[DEFAULT]\nhost = 127.0.0.1\nport = 3000\nis_secure = False\n'
  user "s3 main" kittenfs
  local section
  for section in "s3 alt" "s3 tenant" iam "iam root" "iam alt root"; do user "$section" "${section// /-}"; done
}

stop() {
  kill "$server" 2>/dev/null || true
  wait "$server" || true
  rm -rf "$work"
}

start() {
  work=$(mktemp -d)
  (umask 077 && od -An -N32 -tx1 /dev/urandom | tr -d ' \n' >"$work/secret")
  local ready=ready secret
  if [ "$program" = minio ]; then
    ready=minio/health/cluster secret=$(cut -c 1-32 "$work/secret")
    export MC_CONFIG_DIR=$work/mc MC_UPDATE=off MC_HOST_it=http://root:$secret@127.0.0.1:3000
    HOME=$work MINIO_UPDATE=off MINIO_BROWSER=off MINIO_ROOT_USER=root MINIO_ROOT_PASSWORD=$secret \
      minio server --address 127.0.0.1:3000 "$work/data" >"$work/log" 2>&1 &
  else
    KITTEN_CLUSTER_SECRET_FILE=$work/secret KITTEN_STRICT_BUCKETS=${KITTEN_STRICT_BUCKETS:-true} \
      KITTEN_MAX_RETENTION=50000d \
      "${JAVA_HOME:+$JAVA_HOME/bin/}java" -jar "$program" serve "$work/data" --port 3000 >"$work/log" 2>&1 &
  fi
  server=$!
  trap stop EXIT
  curl -fs --noproxy '*' --retry 60 --retry-delay 1 --retry-connrefused "$url/$ready" >/dev/null ||
    fail "$program did not start: $(cat "$work/log")"
}

run() { # CHECKOUT JAR|minio
  ip link set lo up
  program=$2
  start
  configuration >"$work/s3tests.conf"
  local status=0
  (cd "$1/s3tests/functional" && S3TEST_CONF=$work/s3tests.conf AWS_EC2_METADATA_DISABLED=true no_proxy='*' \
    "${PYTHON:-python3}" -m pytest -v --tb=no -p no:cacheprovider --timeout 120 -k "not (${left_out//$'\n'/})" \
    -m "not ($slow)" test_s3.py test_headers.py) >"$work/output" || status=$?
  # 1 means that tests failed, which some always do.
  [ "$status" -le 1 ] || fail "pytest ended with $status: $(tail -20 "$work/output")"
  sed -nE 's/^(test_.*::.*) (PASSED|FAILED|ERROR|SKIPPED) .*/\2 \1/p' "$work/output"
  tail -1 "$work/output" >&2
}

passed() { tr -d '\r' <"$1" | sed -n 's/^PASSED //p' | sort; }

compare() { # BEFORE AFTER
  local before after lost
  before=$(passed "$1")
  after=$(passed "$2")
  [ -n "$before" ] || fail "no test passed in $1"
  lost=$(comm -23 <(echo "$before") <(echo "$after"))
  [ -z "$lost" ] || fail "these tests no longer pass:"$'\n'"$lost"
  echo "$(wc -l <<<"$after") tests pass, among them all $(wc -l <<<"$before") that passed before."
}

case ${1:-}:$# in
  run:[23])
    jar=${3:-$root/app/target/kittenfs.jar}
    [ -f "$2/s3tests/functional/test_s3.py" ] || fail "$2 is no clone of https://github.com/ceph/s3-tests"
    [ -f "$jar" ] || fail "$jar is missing. Build it with mvn package"
    exec unshare --map-root-user --net bash "$0" run-in-this-network "$2" "$jar"
    ;;
  minio:2) exec unshare --map-root-user --net bash "$0" run-in-this-network "$2" minio ;;
  run-in-this-network:3) run "$2" "$3" ;;
  compare:3) compare "$2" "$3" ;;
  -h:1 | --help:1) usage ;;
  *) usage >&2 && exit 2 ;;
esac
