#!/usr/bin/env bash
# Compares the import of MinIO's directory with mc mirror, both into a server with a heap of 128 MB.
# usage: bench/import.sh OBJECTS SIZE [import] [mirror]     (both by default; SIZE as for head -c; ROUNDS is 1)
# MinIO writes one object, and the others are links to its files. So the source is in the page cache.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
old=$(free_port)
new=$(free_port)
export MINIO_ROOT_USER=admin MINIO_ROOT_PASSWORD=a-password MINIO_UPDATE=off MINIO_BROWSER=off MINIO_CALLHOME_ENABLE=off \
  MINIO_SCANNER_SPEED=slowest MC_UPDATE=off MC_CONFIG_DIR=$scratch/mc _JAVA_OPTIONS=-Xmx128m \
  MC_HOST_old=http://admin:a-password@127.0.0.1:$old MC_HOST_new=http://admin:a-password@127.0.0.1:$new

start() { # PORT COMMAND...
  "${@:2}" >"$scratch/$1.log" 2>&1 &
  pids="$pids $!"
  peak=0
  until curl -fs -o /dev/null "127.0.0.1:$1/minio/health/cluster"; do
    kill -0 $! || { cat "$scratch/$1.log" >&2 && exit 1; }
    peak=$(awk -v most="$peak" '/^RssAnon/ { print ($2 > most ? $2 : most) }' /proc/$!/status)
    sleep 0.5
  done
}
start_minio() { start "$old" minio server --quiet --address "127.0.0.1:$old" "$scratch/old"; }
start_store() { start "$new" "$root/kittenfs" serve --minio "$scratch/new" --host 127.0.0.1 --port "$new" "$@"; }

start_minio
head -c "$2" /dev/urandom >"$scratch/file"
mc mb old/box >/dev/null
mc cp "$scratch/file" old/box/first >/dev/null
end_nodes
mkdir "$scratch/folder"
for i in $(seq $(($1 < 1000 ? $1 : 1000))); do cp -al "$scratch/old/box/first" "$scratch/folder/$i"; done
rm -r "$scratch/old/box/first"
for i in $(seq $((($1 + 999) / 1000))); do
  # A file has a limited number of links.
  [ $((i % 50)) != 0 ] || { cp -a "$scratch/folder" "$scratch/next" && rm -r "$scratch/folder" && mv "$scratch/next" "$scratch/folder"; }
  cp -al "$scratch/folder" "$scratch/old/box/$i"
done

ways=${*:3}
for _ in $(seq "${ROUNDS:-1}"); do
  for way in ${ways:-import mirror}; do
    begun=$SECONDS
    if [ "$way" = import ]; then
      start_store --restore "$scratch/old"
      echo "import: $((SECONDS - begun)) s, at most $((peak / 1024)) MiB. $(grep Imported "$scratch/$new.log")"
    else
      start_minio
      start_store
      mc mirror --quiet old new >/dev/null
      echo "mc mirror: $((SECONDS - begun)) s"
    fi
    end_nodes
    rm -r "$scratch/new"
  done
done
