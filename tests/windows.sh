#!/usr/bin/env bash
# Runs the server and the commands with a JDK for Windows under Wine, in a network that has only loopback.
# usage: windows.sh     exit status 77: Wine, the JDK or namespaces are missing
# WINDOWS_JDK names the JDK. Without it, micromamba installs one in ~/.cache/kittenfs.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=tests/lib.sh
. "${self%/*}/lib.sh"

help_if_asked "$@"
PATH=$PATH:/usr/sbin:/sbin
cache=${XDG_CACHE_HOME:-$HOME/.cache}/kittenfs/windows-jdk-25
jdk=${WINDOWS_JDK:-$cache/Library/lib/jvm}
# All processes of Wine end with these namespaces.
if [ $$ -ne 1 ]; then
  namespaces=(unshare --net --mount --pid --fork --kill-child --mount-proc)
  [ "$(id -u)" -eq 0 ] || namespaces+=(--map-root-user)
  command -v wine >/dev/null || cannot_run "Wine is missing."
  "${namespaces[@]}" true || cannot_run "This user cannot make namespaces."
  [ -f "$jdk/bin/java.exe" ] ||
    micromamba create -y -q --platform win-64 -p "$cache" --override-channels -c conda-forge openjdk=25 ||
    cannot_run "micromamba could not install a JDK 25 for Windows. Set WINDOWS_JDK to the directory of one."
  build_if_needed "$(find_java)"
  exec timeout -s KILL 900 "${namespaces[@]}" "$self"
fi

ip link set lo up
mount -t tmpfs none /dev/shm
unset "${!KITTEN_@}" JAVA_OPTS
# That of lib.sh sends the secret of the user.
unset -f curl
export HOME=/dev/shm WINEPREFIX=/dev/shm/wine WINEDLLOVERRIDES='mscoree=;mshtml=' WINEDEBUG=-all LC_ALL=C.UTF-8 no_proxy='*'
export JAVA_HOME=Z:${jdk//\//\\} JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1
wine winecfg -v win10 >/dev/null 2>&1
cd $WINEPREFIX/drive_c
trap '[ $? -eq 0 ] || tail -n 20 log' EXIT
install -D "$ROOT/scripts/installed.cmd" "Kitten FS/bin/kittenfs.cmd"
install -D -t "Kitten FS/lib/kittenfs" "$(jar_of app)" "$ROOT/scripts/java.options"
url=http://127.0.0.1:3000

kittenfs() { WINEPATH='C:\Kitten FS\bin' wine cmd /c kittenfs.cmd "$@" </dev/null 2>&1 | cat >>log; }

# Without the launcher, so that the process is that of Java.
serve() { # DIRECTORY
  wine "$jdk/bin/java.exe" -jar 'Kitten FS\lib\kittenfs\kittenfs.jar' serve "$1" </dev/null > >(cat >>log) 2>&1 &
  server=$!
  until curl -fs $url/ready >/dev/null; do
    kill -0 $server
    sleep 0.5
  done
}

kill_server() {
  kill -9 $server
  wait $server 2>/dev/null || true
}

mkdir -p 'files/a folder'
head -c 40M /dev/urandom >files/large
echo meow >'files/a folder/größe.txt'
: >files/empty
serve 'C:\data'
kittenfs cp 'C:\files' kv:files
say "ok - serve and cp"

for method in "PUT -d other" DELETE; do
  curl -fsS -o /dev/null -T files/large $url/kv/open
  curl -fsS $url/kv/open | {
    dd bs=1 count=1 status=none
    # shellcheck disable=SC2086
    curl -fsS -o /dev/null -X $method $url/kv/open
    curl -sS -o /dev/null -X DELETE "$url/kv/open?forever=true"
    # Slowly, so that the socket fills.
    dd bs=64 status=none
  } | cmp - files/large
done
until [ "$(find data -path '*/blobs/*' -size +30M | wc -l)" -eq 1 ]; do sleep 0.5; done
say "ok - a value is replaced and deleted while it is read, and its file is removed"

curl -fsS --fail-early -X PUT -d x "$url/kv/small/[1-200]" >/dev/null
kill_server
serve 'C:\data'
[ "$(curl -fsS "$url/kv/small/[1-200]" | wc -c)" -eq 200 ]
say "ok - all acknowledged writes survive a kill"

kittenfs mirror kv:files/ 'C:\mirror'
diff -r -x '.kittenfs-mirror*' files mirror
curl -fsS -X PUT -d x "$url/kv/odd/{Readme,README,a:b,dot.}" >/dev/null
! kittenfs mirror kv:odd/ 'C:\odd' || fail "mirror accepted names that Windows cannot keep"
[ "$(find odd -type f ! -name '.kittenfs-mirror*' | wc -l)" -eq 1 ]
say "ok - mirror copies a folder, and refuses names that Windows would change"

kittenfs backup 'C:\all.tar'
kill_server
serve 'C:\other'
kittenfs restore 'C:\all.tar'
kittenfs cp kv:files 'C:\back'
diff -r files back
say "ok - backup and restore, after $SECONDS seconds"
