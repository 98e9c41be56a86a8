#!/bin/bash
# Writes an AOT cache, with which KittenFS starts and warms up faster: runs a node or kittenfs serve for a moment, with
# the Java that will use the cache. A failure leaves no partial cache.
# usage: archive.sh CACHE.aot JAVA [OPTION_OF_JAVA...] -jar JAR [ARGUMENT...]
# A cache takes a minute and 180 MB: TrainingRun makes its profiles with three copies under load. Java ignores a cache
# that does not fit, but one that breaks off would crash it, so the result is tried before it is moved into place.
# Works without curl, which the images lack. Uses a temporary directory and a free port.
set -euo pipefail
case ${1:---help} in -*) sed -n 's/^# \(usage: .*\)/\1/p' "$0" && exit ;; esac
mkdir -p "$(dirname "$1")"
archive=$(cd "$(dirname "$1")" && pwd)/$(basename "$1")
java=$2
shift 2
scratch=$(mktemp -d)
# Ignore the user's configuration: this node could wait for other workers, or refuse writes on a full disk.
unset "${!KITTEN_@}"
export KITTEN_MIN_FREE=0 KITTEN_HOST=127.0.0.1 KITTEN_PORT=0 KITTEN_DATA=$scratch/data
log=$scratch/log
node=""
# Otherwise the cache has machine code for this processor, which crashes on one with fewer instructions.
set -- -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching "$@"

clean_up() {
  local status=$?
  trap - EXIT
  [ -z "$node" ] || kill -9 "$node" 2>/dev/null || true
  [ "$status" -eq 0 ] || [ ! -f "$log" ] || grep -v '\[aot\]\|AOT' "$log" | tail -n 5 >&2 || true
  rm -rf "$scratch" "$archive.new.$$" "$archive.new.$$.config" "$archive.commands.$$"
  exit "$status"
}
trap clean_up EXIT

# Prints the port of the node, once its log names it. That of kittenfs serve names several nodes before it is ready.
ready='.* listens on http://[^ ]*:\([0-9]*\), .*'
[[ " $* " != *" serve "* ]] || ready='^KittenFS is ready: http://[^ ]*:\([0-9]*\)/$'
port() { sed -n "s|$ready|\1|p" "$log"; }
# ask METHOD PATH [BODY]: sends a request and ignores the response
ask() {
  exec 3<>"/dev/tcp/127.0.0.1/$(port)"
  printf '%s %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: %s\r\n\r\n%s' \
    "$1" "$2" "${#3}" "$3" >&3
  cat <&3 >"$scratch/answer"
  exec 3>&-
}

# Java would log the few old classes that cannot be archived. Temporary files go to the scratch directory. The training
# (TrainingRun) puts three copies under load for that many seconds.
(cd "$scratch" && exec "$java" -Dkittenfs.training=20 -Djava.io.tmpdir="$scratch" \
  "-XX:AOTCacheOutput=$archive.new.$$" -Xlog:cds=off \
  "$@" >"$log" 2>&1 </dev/null) &
node=$!
until [ -n "$(port)" ]; do
  if ! kill -0 "$node" 2>/dev/null || [ "$SECONDS" -ge 240 ]; then
    echo "error: the node ended before it answered" >&2
    exit 1
  fi
  sleep 0.1
done
for _ in 1 2 3; do
  ask PUT /put/cat meow
  ask GET /get/cat ""
  ask PUT /kv/cat meow
  ask GET /kv/cat ""
  ask GET /gets ""
  ask GET /stats ""
done
# Commands get a small cache of their own. Its training needs both compilers: a method that has got only the first would
# stay with it in every command, and SHA-256 would be ten times as slow.
archive_commands() { # OPTION_OF_JAVA... -jar JAR
  HOME=$scratch KITTEN_URL=http://127.0.0.1:$(port) "$java" -Djava.io.tmpdir="$scratch" \
    -Dkittenfs.rehearsal=commands "-XX:AOTCacheOutput=$scratch/commands" "$@" --version &&
    cp "$scratch/commands" "$archive.commands.$$" && "$java" "-XX:AOTCache=$archive.commands.$$" "$@" --version &&
    mv -f "$archive.commands.$$" "${archive%.aot}-commands.aot"
}
[ "${*: -1}" != serve ] || archive_commands "${@:1:$#-1}" >"$scratch/commands.log" 2>&1 || tail -n 5 "$scratch/commands.log" >&2
kill "$node"
status=0
wait "$node" || status=$?
node=""
[ "$status" -eq 143 ] # ended by SIGTERM
[ -s "$archive.new.$$" ] # another process writes an AOT cache, and may have failed
# Java does not check archives: an incomplete one, as after a full disk, would crash every node that uses it.
"$java" "-XX:AOTCache=$archive.new.$$" "$@" --version >"$log" 2>&1
mv -f "$archive.new.$$" "$archive"
