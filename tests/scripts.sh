#!/usr/bin/env bash
# Smoke test of all scripts: from another directory, through a symlink, with spaces in the paths, on free
# ports, under a temporary KITTEN_HOME. Leaves nothing behind.
# usage: scripts.sh
# shellcheck disable=SC2030,SC2031 # checks run in subshells
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=tests/lib.sh
. "${self%/*}/lib.sh"
# shellcheck source=tests/ports.sh
. "${self%/*}/ports.sh"
# shellcheck source=tests/checks.sh
. "${self%/*}/checks.sh"

help_if_asked "$@"
[ $# -eq 0 ] || usage_error "there is no \"$1\""
need curl
find_java >/dev/null
scratch=$(cd "$(mktemp -d)" && pwd -P)
results=$scratch
# shellcheck disable=SC2034
part=""
export KITTEN_HOME="$scratch/kitten home"
unset KITTEN_MASTER MASTER
# No proxy listens there, so a request to a node through a proxy fails.
export http_proxy=http://127.0.0.1:9
scripts="$scratch/linked scripts"
ln -s "$ROOT/scripts" "$scripts"
mkdir "$scratch/elsewhere"
cd "$scratch/elsewhere"
leased=""

clean_up() {
  local status=$?
  trap - EXIT
  "$scripts/down.sh" >/dev/null 2>&1 || true
  [ "$status" -eq 0 ] || list_failures
  give_back_ports "$leased"
  rm -rf "$scratch"
  exit "$status"
}
trap clean_up EXIT

leased=$(lease_ports 48)
base=$((leased + 1)) # of the cluster in KITTEN_HOME; the port below stays free
own=$((leased + 12)) # of clusters that a check has for itself

# Ends what a check started with &.
end_jobs() {
  # shellcheck disable=SC2046
  kill $(jobs -p) 2>/dev/null || return 0
  wait
}

# Gives a check a new KITTEN_HOME. Nodes that it starts end with the check.
in_new_home() { # NAME
  export KITTEN_HOME="$scratch/$1 home"
  trap 'end_jobs; "$scripts/down.sh" >/dev/null 2>&1 || true' EXIT
}

# ---------------------------------------------------------------- without a cluster

gives_help() {
  local script
  for script in up down main start-master clone demo certificate; do
    contains "$("$scripts/$script.sh" --help)" "usage: $script.sh"
  done
  contains "$("$scripts/up.sh" -h)" KITTEN_BASE_PORT
}
check "every script gives its help" gives_help

finds_its_files() {
  local script link
  mkdir "$scratch/links"
  ln -s .. "$scratch/links/up one"
  ln -s "$ROOT" "$scratch/the project"
  for script in "$ROOT"/{scripts,tests,docker,.github}/*.sh; do
    grep -q '^help_if_asked "' "$script" || continue # parts of scripts, and what runs in containers
    script=${script#"$ROOT/"}
    ln -s "up one/the project/$script" "$scratch/links/relative"
    ln -s relative "$scratch/links/again"
    for link in "$scratch/links/again" ../links/again "$scratch/the project/$script"; do
      contains "$("$link" --help)" "usage: ${script##*/}"
    done
    rm "$scratch/links/relative" "$scratch/links/again"
  done
}
check "every script finds its files through links: relative ones, links to links, in linked directories" finds_its_files

# is_wrong_usage WORDS COMMAND...: the command refuses with exit code 2, its output has the words and the usage.
is_wrong_usage() {
  local words=$1 output status=0
  shift
  output=$("$@" 2>&1) || status=$?
  [ "$status" -eq 2 ] || fail "exit code $status instead of 2: $output"
  contains "$output" "$words"
  case $output in *"sage: "* | *"--help"*) ;; *) fail "the usage is not named: $output" ;; esac
}

says_the_usage() {
  # What else these commands refuse is tested with them: app/src/test, WrongUsageTest.
  is_wrong_usage "1 or 3 copies of each value, not 2" "$scripts/up.sh" --replicas 2
  is_wrong_usage "a number from 1 to 65535" env MASTER=70000 "$scripts/main.sh" worker 3001
  is_wrong_usage "a port" env KITTEN_MASTER=70000 "$scripts/demo.sh" 3001 0
  is_wrong_usage "an index and a port" "$scripts/clone.sh" 0
  is_wrong_usage "no \"--all\"" "$scripts/clone.sh" 0 3001 --all
  is_wrong_usage "a port and an index" "$scripts/demo.sh" 3001
  refuses "no worker answers" "$scripts/clone.sh" 0 "$base"
}
check "wrong usage prints the usage and exits with 2" says_the_usage

fake_java() { # VERSION DIRECTORY
  mkdir -p "$2/bin"
  printf '#!/bin/sh\necho "openjdk version \\"%s\\" 2019-01-15" >&2\n' "$1" >"$2/bin/java"
  chmod +x "$2/bin/java"
}

names_the_java() {
  fake_java 21.0.2 "$scratch/java 21"
  fake_java 1.8.0_252 "$scratch/java 8"
  refuses "is Java 21.0.2; KittenFS needs a JDK 25 or later" \
    env -u JAVA_HOME PATH="$scratch/java 21/bin:$PATH" "$scripts/start-master.sh" "$base"
  refuses "is Java 1.8.0_252; KittenFS needs" env JAVA_HOME="$scratch/java 8" "$scripts/main.sh" master "$base"
  refuses "is Java 21" env JAVA_HOME="$scratch/java 21" "$scripts/up.sh"
  refuses "no bin/java" env JAVA_HOME="$scratch/none" "$scripts/start-master.sh" "$base"
}
check "a java that is missing or too old is named, with what to install" names_the_java

# A machine with the tools that every system has, and the one package manager that is named.
mkdir "$scratch/bare"
for tool in bash env dirname readlink sed cat mkdir find tail head tr touch curl ps grep; do
  ln -s "$(type -P "$tool")" "$scratch/bare/$tool"
done
with_manager() { # MANAGER COMMAND...
  local bin="$scratch/with $1"
  mkdir -p "$bin"
  ln -sf "$(type -P true)" "$bin/$1"
  shift
  env -u JAVA_HOME PATH="$bin:$scratch/bare" "$@"
}

says_how_to_install() {
  refuses "sudo apt-get install openjdk-25-jdk" with_manager apt-get "$scripts/up.sh"
  refuses "sudo dnf install java-25-openjdk-devel" with_manager dnf "$scripts/up.sh"
  refuses "sudo apk add openjdk25-jdk" with_manager apk "$scripts/main.sh" master "$base"
  refuses "brew install openjdk@25" with_manager brew "$scripts/start-master.sh" "$base"
  refuses "Install a JDK 25 or later" with_manager none "$scripts/up.sh"
  refuses "Maven 3.10 or later" with_manager apt-get "$scripts/up.sh"
}
check "without Java and Maven, the error says how to install both" says_how_to_install

needs_a_compiler() {
  # shellcheck disable=SC2016  # for the other shell to expand
  local build='. "$0/lib.sh" && need_build_tools java'
  refuses "Maven 3.10 or later" with_manager apt-get bash -c "$build" "$scripts"
  # Whatever the name, what a manager is here is a program that does nothing.
  refuses "without javac" with_manager mvn bash -c "$build" "$scripts"
}
check "without a compiler or Maven, a build ends with an error that names it" needs_a_compiler

names_the_cause() {
  mkdir "$scratch/broken"
  echo '<project>' >"$scratch/broken/pom.xml"
  refuses "Non-readable POM" build_modules java "$scratch/broken/log" "$scratch/broken" app
}
check "a build that fails shows the cause" names_the_cause

misses_its_master() {
  refuses "start-master.sh" env KITTEN_MASTER="$base" "$scripts/demo.sh" $((base + 1)) 0
}
check "without a master, the demo prints the command that starts one" misses_its_master

shows_the_log() {
  in_new_home "dying node's"
  refuses "The last lines" env JAVA_OPTS="-XX:NoSuchOptionAtAll" "$scripts/start-master.sh" "$own"
}
check "a node that dies shows the last lines of its log" shows_the_log

# ---------------------------------------------------------------- separate clusters

keeps_copies() {
  local worker
  in_new_home copies
  contains "$(KITTEN_BASE_PORT=$own "$scripts/up.sh" 3 --replicas 3)" "each value has 3 copies"
  contains "$(curl -sS "$(url_of "$own")/groups")" '"replicated"'
  curl -sS --fail-with-body -o /dev/null -X PUT -d value=thrice "$(url_of $((own + 1)))/kv/first"
  "$scripts/down.sh" >/dev/null
  KITTEN_BASE_PORT=$own "$scripts/up.sh" 3 --replicas 3 >/dev/null
  for worker in 1 2 3; do
    contains "$(curl -sS "$(url_of $((own + worker)))/kv/first")" thrice
  done
}

speaks_tls() {
  local home worker
  in_new_home tls
  home=$KITTEN_HOME
  contains "$(KITTEN_BASE_PORT=$own "$scripts/up.sh" 1 --tls)" "curl --cacert '$home/tls/ca.pem' "
  [ -z "$(find "$home/tls" -type f ! -perm 600)" ] || fail "others can read $(ls -l "$home/tls")"
  MASTER=$own "$scripts/main.sh" worker $((own + 2)) >/dev/null
  for worker in 1 2; do
    contains "$(curl -sS "https://localhost:$((own + worker))/getindex")" $((worker - 1))
  done
  refuses "certificate" env curl -sS "https://localhost:$own/health"
  "$scripts/down.sh" >/dev/null
  ! port_in_use "$own" || fail "the master still runs"
}

keeps_data() {
  local output
  in_new_home kept
  contains "$(KITTEN_BASE_PORT=$own "$scripts/up.sh" 2)" "/kv is ready"
  curl -sS --fail-with-body -o /dev/null -X PUT -d value=new "$(url_of $((own + 1)))/kv/first"
  contains "$(curl -sS "$(url_of $((own + 2)))/kv/first")" new
  contains "$(curl -sS "$(url_of "$own")/kv/first")" new
  curl -sS --fail-with-body -o /dev/null -X PUT -d value=happy "$(url_of $((own + 1)))/put/mood"
  "$scripts/down.sh" >/dev/null
  output=$(KITTEN_BASE_PORT=$own "$scripts/up.sh" 2)
  contains "$output" "/kv is ready"
  contains "$output" "$(url_of "$own")/kv/photos/cat.jpg"
  contains "$(curl -sS "$(url_of $((own + 1)))/getindex")" 0
  contains "$(curl -sS "$(url_of $((own + 2)))/getindex")" 1
  contains "$(curl -sS "$(url_of $((own + 1)))/get/mood")" happy
  contains "$(KITTEN_BASE_PORT=$own "$scripts/up.sh" 2)" "is running already"
}

grows_in_order() {
  local worker
  in_new_home growing
  KITTEN_BASE_PORT=$own "$scripts/up.sh" 1 >/dev/null
  "$scripts/main.sh" worker $((own + 2)) >/dev/null # on its own: it has data and no index
  "$scripts/down.sh" >/dev/null
  KITTEN_BASE_PORT=$own "$scripts/up.sh" 4 >/dev/null
  for worker in 1 2 3 4; do
    [ "$(curl -sS "$(url_of $((own + worker)))/getindex")" = $((worker - 1)) ] ||
      fail "worker $worker has index $(curl -sS "$(url_of $((own + worker)))/getindex")"
  done
  "$scripts/down.sh" >/dev/null
  contains "$(KITTEN_BASE_PORT=$own "$scripts/up.sh")" "worker on $(url_of $((own + 4))) is ready"
}

is_pasted() {
  local output
  in_new_home pasted
  output=$(
    PATH="$scripts:$PATH" bash <<PASTED
main.sh master $own
MASTER=$own main.sh worker $((own + 1))
MASTER=$own main.sh worker $((own + 2))
PASTED
  )
  contains "$output" "master on $(url_of "$own") is ready"
  contains "$output" "worker on $(url_of $((own + 2))) is ready"
  [ "$(printf '%s\n' "$output" | wc -l)" -eq 3 ] || fail "more than a line each: $output"
  contains "$(curl -sS "$(url_of $((own + 2)))/getindex")" 1
  output=$("$scripts/down.sh")
  contains "$output" "stopped the worker on port $((own + 2))"
  contains "$output" "stopped the master on port $own"
}

# The status for a request without a token, or with this one.
status_for() { # URL [TOKEN]
  command curl --noproxy '*' -s -o /dev/null -w '%{http_code}' ${2:+-H "Authorization: Bearer $2"} "$1"
}

answers_who_has_a_token() {
  local token kv secret
  in_new_home secured
  kv="$(url_of $((own + 1)))/kv"
  contains "$(KITTEN_BASE_PORT=$own "$scripts/up.sh" 1 --secure)" "$(url_of "$own")/tokens"
  [ "$(find "$KITTEN_HOME/cluster-secret" -perm 600)" ] || fail "others may read the secret"
  [ "$(status_for "$kv")" = 401 ] || fail "a worker answers without a token"
  # As an editor on Windows saves it.
  secret=$(<"$KITTEN_HOME/cluster-secret")
  printf '\xef\xbb\xbf%s\r\n' "$secret" >"$KITTEN_HOME/cluster-secret"
  token=$(curl -sS -d '{"name": "me", "rights": ["read"]}' "$(url_of "$own")/tokens" |
    sed -n 's/.*"token":"\([^"]*\)".*/\1/p')
  MASTER=$own "$scripts/main.sh" worker $((own + 2)) >/dev/null
  [ "$(status_for "$kv" "$token")" = 200 ] || fail "a worker refuses a valid token"
  "$scripts/down.sh" >/dev/null
  KITTEN_BASE_PORT=$own "$scripts/up.sh" 2 >/dev/null
  [ "$(status_for "$kv")" = 401 ] || fail "a restarted worker answers without a token"
  [ "$(status_for "$kv" "$token")" = 200 ] || fail "the token is forgotten"
}

keeps_nodes_together() {
  in_new_home open
  "$scripts/start-master.sh" "$own" >/dev/null
  refuses "Stop them first" env KITTEN_BASE_PORT="$own" "$scripts/up.sh" 1 --secure
  refuses "Stop them first" env KITTEN_BASE_PORT="$own" "$scripts/up.sh" 1 --tls
  refuses "Stop them first" env KITTEN_BASE_PORT="$own" KITTEN_CLUSTER_SECRET="$(printf %032d 7)" "$scripts/up.sh" 1
  refuses "no file" env KITTEN_BASE_PORT="$own" "$scripts/up.sh" 1 --cluster-secret-file missing
  (umask 077 && printf %032d 7 >"$KITTEN_HOME/elsewhere")
  refuses "Stop them first" env KITTEN_BASE_PORT="$own" "$scripts/up.sh" 1 --cluster-secret-file "$KITTEN_HOME/elsewhere"
  [ "$(status_for "$(url_of "$own")/map")" = 200 ] || fail "the master has changed"
}

# Waits for the worker of a main.sh that runs in the foreground.
await_worker() { # PID PORT LOG
  local until=$((SECONDS + KITTEN_PATIENCE))
  until curl -fsS -m 5 "$(url_of "$2")/getindex" 2>/dev/null | grep -q '^[0-9]'; do
    kill -0 "$1" 2>/dev/null || fail_with_log "main.sh ended" "$3"
    [ "$SECONDS" -lt "$until" ] || fail_with_log "the worker of main.sh was not ready" "$3"
    sleep 0.2
  done
}

stops_its_own() {
  local ours squatter
  in_new_home stopped
  "$scripts/start-master.sh" "$own" >/dev/null
  MASTER=$own "$scripts/main.sh" worker $((own + 1)) >/dev/null
  MASTER=$own "$scripts/main.sh" --foreground worker $((own + 2)) >stopped.log 2>&1 &
  ours=$!
  sleep 600 &
  squatter=$!
  await_worker "$ours" $((own + 2)) stopped.log
  printf '%s\n' "$squatter" >"$KITTEN_HOME/run/worker-$((own + 3)).pid"
  contains "$("$scripts/down.sh")" "stopped the master"
  ! port_in_use "$own" || fail "the master still runs"
  ! port_in_use $((own + 1)) || fail "the worker still runs"
  kill -0 "$squatter" || fail "down.sh killed a process that it had not started"
  port_in_use $((own + 2)) || fail "down.sh killed a worker that it had not started"
  contains "$("$scripts/down.sh")" "nothing"
  "$scripts/start-master.sh" "$own" >/dev/null
  MASTER=$own "$scripts/main.sh" worker $((own + 1)) >/dev/null
  "$scripts/down.sh" $((own + 1)) >/dev/null
  port_in_use "$own" || fail "the master was stopped with a worker"
  ! port_in_use $((own + 1)) || fail "the worker still runs"
  ! "$scripts/main.sh" worker $((own + 1)) | grep "on its own" || fail "the worker does not rejoin its master"
}

# ---------------------------------------------------------------- one cluster

starts_a_master() {
  contains "$("$scripts/start-master.sh" "$base")" "is ready"
  contains "$("$scripts/start-master.sh" "$base")" "is running already"
}

runs_the_demo() {
  local output
  mkdir "$KITTEN_HOME/data/worker-$((base + 2))" # of a worker that does not run: the clone must not replace its keys
  output=$("$scripts/demo.sh" $((base + 1)) 0)
  contains "$output" "$(url_of $((base + 3)))/clone/0"
  contains "$output" "happy"
  contains "$output" "the same, byte for byte"
  contains "$output" "clone"
  contains "$output" "everywhere"
  contains "$output" '"owner"'
}

runs_the_demo_again() { contains "$("$scripts/demo.sh" $((base + 1)) 0)" "the same, byte for byte"; }

keeps_its_index() { refuses "refused" "$scripts/demo.sh" $((base + 1)) 1; }

clones() {
  refuses "409" "$scripts/clone.sh" 0 $((base + 3))
  curl -sS --fail-with-body -o /dev/null -X PUT -d value=new "$(url_of $((base + 1)))/put/cloned"
  contains "$("$scripts/clone.sh" 0 $((base + 3)) --replace)" '"records"'
  contains "$(curl -sS "$(url_of $((base + 3)))/get/cloned")" "new"
}

starts_a_worker() {
  local output pid
  output=$(MASTER=$base JAVA_OPTS="-Xmx64m -Dkitten.test=yes" "$scripts/main.sh" worker $((base + 4)))
  contains "$output" "worker on $(url_of $((base + 4))) is ready"
  pid=$(cat "$KITTEN_HOME/run/worker-$((base + 4)).pid")
  contains "$(command_line_of "$pid")" "-Dkitten.test=yes"
  contains "$(command_line_of "$pid")" "--import-dir=$KITTEN_HOME/import"
  contains "$(command_line_of "$(cat "$KITTEN_HOME/run/master-$base.pid")")" "UseSerialGC"
  contains "$(command_line_of "$pid")" "=$(archive_of "$(find_java)") "
  contains "$(MASTER=$base "$scripts/main.sh" worker $((base + 4)))" "is running already"
}

starts_before_its_master() {
  in_new_home early
  contains "$(MASTER=$own "$scripts/main.sh" worker $((own + 1)))" "joins it later"
  "$scripts/main.sh" master "$own" >/dev/null
  # Waits for its index.
  MASTER=$own "$scripts/main.sh" worker $((own + 1)) >/dev/null
}

runs_in_the_foreground() {
  local pid
  MASTER=$base "$scripts/main.sh" --foreground worker $((base + 5)) >main.log 2>&1 &
  pid=$!
  trap end_jobs EXIT
  await_worker "$pid" $((base + 5)) main.log
  contains "$(command_line_of "$pid")" "kittenfs.jar"
  refuses "in use" "$scripts/main.sh" --foreground worker $((base + 5))
  kill "$pid"
  wait "$pid" || true
  ! port_in_use $((base + 5)) || fail "the worker still runs"
}

names_the_other_cluster() {
  refuses "KITTEN_HOME=$KITTEN_HOME" env KITTEN_HOME="$scratch/second home" KITTEN_BASE_PORT="$base" "$scripts/up.sh" 1
  refuses "KITTEN_BASE_PORT=" env KITTEN_HOME="$scratch/second home" "$scripts/start-master.sh" "$base"
  refuses "the worker was not started" \
    env KITTEN_HOME="$scratch/second home" KITTEN_BASE_PORT=$((base - 1)) "$scripts/up.sh" 2
  ! port_in_use $((base - 1)) || fail "up.sh started a master before it looked at the ports of the workers"
}

warns_of_nothing() {
  ! grep -e "Unknown environment variable" -e '\[cds' "$KITTEN_HOME/logs"/*.log
}

archive_is_whole_or_missing() {
  local java archive
  java=$(find_java)
  refuses "ended before it answered" "$ROOT/scripts/archive.sh" "$scratch/none.aot" "$java" -jar "$(jar_of app)" \
    worker --no-such-flag
  [ -z "$(find "$scratch" -name 'none.aot*')" ] || fail "an archive was left behind"
  # The one that the first start made.
  archive=$(archive_of "$java")
  contains "$("$java" -XX:AOTMode=on -XX:AOTCache="$archive" "@$ROOT/scripts/java.options" -jar "$(jar_of app)" --version)" kittenfs
  contains "$(JAVA_OPTS=-Xshare:off "$ROOT/kittenfs" --version)" kittenfs
}

java_prints_nothing_before_cat() {
  local options
  for options in -Dnothing -XX:+UseLargePages -XX:+PrintCommandLineFlags; do
    [[ "$(JDK_JAVA_OPTIONS=$options "$ROOT/kittenfs" cat --help 2>/dev/null)" == Usage:* ]] ||
      fail "with $options, the output of cat does not begin with its own"
  done
  contains "$(JDK_JAVA_OPTIONS=-XX:+UseG1GC "$ROOT/kittenfs" cat --help 2>&1 >/dev/null || true)" "garbage collectors"
}

# ---------------------------------------------------------------- side by side

# Most of their time is waiting, so three run at a time, each with its own ports.
{
  own=$((leased + 24))
  check "up.sh --replicas 3 starts three copies, and they are there after a restart" keeps_copies
  check "workers that up.sh starts at once have the indices of their ports, whatever they had before, and all come back" grows_in_order
  check "the three lines of the first README, pasted into one shell, start a cluster that down.sh stops" is_pasted
  check "a cluster that runs without a secret or certificates gets none" keeps_nodes_together
} &
{
  own=$((leased + 36))
  check "up.sh --secure starts nodes that require a token, and so does every script after it" answers_who_has_a_token
  check "up.sh --tls starts nodes that speak TLS, and the other scripts know it" speaks_tls
  check "down.sh stops what these scripts started and nothing else" stops_its_own
  check "up.sh waits until /kv takes keys, starts workers in order with their data, and names what to try" keeps_data
} &
{
  set_up "the master starts, and starting it again is harmless" starts_a_master
  set_up "the demo runs" runs_the_demo
  check "the demo runs twice" runs_the_demo_again
  check "an index of another worker is refused" keeps_its_index
  check "clone.sh overwrites only with --replace" clones
  check "main.sh starts a worker in the background, with options for Java" starts_a_worker
  check "a worker may be started before its master" starts_before_its_master
  check "main.sh --foreground runs a worker until it is stopped" runs_in_the_foreground
  check "a cluster of another KITTEN_HOME is named, with the way to a second one" names_the_other_cluster
  check "a node warns neither of the variables of the scripts nor of its archive of classes" warns_of_nothing
  check "archive.sh leaves an archive that fits this Java, or none" archive_is_whole_or_missing
  check "Java's messages go to standard error, and not into the output of cat" java_prints_nothing_before_cat
  ! command -v pwsh >/dev/null || check "the scripts for PowerShell work" pwsh -NoProfile -File "$ROOT/tests/scripts.ps1"
} &
wait

require_all_passed scripts
say "scripts: $(passed) checks passed"
