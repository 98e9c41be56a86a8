#!/usr/bin/env bash
# Measures kittenfs backup --to, beside restic backup of the same files from a disk. Both write to a directory.
# usage: bench/backup.sh [documents] [small] [scale]     (all by default; nothing else should run on the machine)
#   documents   1,210 files of 50 kB to 20 MB in 121 folders, 650 MB in all; the smallest are text
#   small       20,000 files of 4 kB in 200 folders
#   scale       COUNTS ("100000 1000000") objects in one folder, with a heap of 128 MB, and without restic
# ROUNDS (3) is the number of repetitions. RESTIC (restic) names the program.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
# shellcheck source=bench/servers.sh
. "$bench/servers.sh"
restic=${RESTIC:-restic}
need curl "$restic"
[ $# -gt 0 ] || set -- documents small scale
export KITTEN_TOKEN=$secret KITTEN_BACKUP_PASSWORD=$secret RESTIC_PASSWORD=$secret RESTIC_CACHE_DIR=$scratch/cache

new_store() {
  end_nodes
  rm -rf "$scratch"/kittenfs.* "$scratch/files"
  KITTEN_BACKUP_PASSWORD="" start_kittenfs 1
  export KITTEN_URL=http://127.0.0.1:$kittenfs
}

add_files() { # FOLDER FOLDERS FILES_IN_EACH BYTES [text]
  local folder
  for folder in $(seq -f "$scratch/files/$1/%g" "$2"); do
    mkdir -p "$folder"
    if [ $# -gt 4 ]; then
      head -c $(($3 * $4 / 2)) /dev/urandom | basenc --base16 -w 0
    else
      head -c $(($3 * $4)) /dev/urandom
    fi | split -b "$4" - "$folder/"
  done
}

timed() { # CASE COMMAND...
  local begun
  sync
  settle "$kittenfs_pid"
  begun=$(now)
  "${@:2}" >"$scratch/out" 2>&1 || { cat "$scratch/out" >&2 && exit 1; }
  since "$begun" >>"$scratch/result.$1"
}

first_by_restic() { "$restic" -r "$scratch/restic" init && again_by_restic; }
again_by_restic() { "$restic" -r "$scratch/restic" backup "$scratch/files"; }
first_by_kittenfs() { again_by_kittenfs; }
again_by_kittenfs() { "$root/kittenfs" backup --to "$scratch/ours"; }

# Lets the server make two backups of the unchanged store, and notes how long the second has taken.
by_server() { # CASE
  local data=("$scratch"/kittenfs.*)
  end_nodes
  kittenfs_data=${data[0]} kittenfs_port=$kittenfs start_kittenfs 1 --backup-to "$scratch/ours" --backup-every 1min
  timeout 300 sh -c "until [ \$(grep -c 'The backup is complete' '${data[0]}/$kittenfs.log') -ge 2 ]; do sleep 1; done"
  sed -n 's/.*The backup is complete.* in \([0-9]*\) ms.*/\1/p' "${data[0]}/$kittenfs.log" |
    awk 'NR == 2 { print $1 / 1000 }' >"$scratch/result.$1"
}

compare() { # CASE
  local round run program
  "$root/kittenfs" cp "$scratch/files" kv:files/ >/dev/null 2>&1
  for round in $(seq "${ROUNDS:-3}"); do
    rm -rf "$scratch/restic" "$scratch/ours" "$RESTIC_CACHE_DIR"
    for run in first again; do
      for program in $(in_turn kittenfs restic); do timed "$1-$run-$program" "${run}_by_$program"; done
    done
  done
  for run in first again; do
    echo "| $1, $run | $(median "$1-$run-kittenfs" 1 1 %.1f); $(median "$1-$run-restic" 1 1 %.1f) | $(ratio "$1-$run-restic" "$1-$run-kittenfs") |"
  done
  by_server "$1-server"
  echo "| $1, again by the server | $(median "$1-server" 1 1 %.1f); $(median "$1-again-restic" 1 1 %.1f) | |"
}

put_objects() { # FIRST LAST
  seq "$1" "$2" | awk '{ printf "{\"put\":\"flat/%07d\",\"value\":\"value %d\"}\n", $1, $1 }' |
    split -l 1000 --filter "curl -fsS -o /dev/null -H 'Authorization: Bearer $secret' --data-binary @- $KITTEN_URL/kv:batch"
}

scale() {
  local count stored=0 run
  printf '\n| objects in one folder | first, seconds | again | check |\n|---|---|---|---|\n'
  for count in ${COUNTS:-100000 1000000}; do
    put_objects $((stored + 1)) "$count"
    stored=$count
    rm -rf "$scratch/ours"
    for run in first again; do JAVA_OPTS=-Xmx128m timed "$count-$run" again_by_kittenfs; done
    JAVA_OPTS=-Xmx128m timed "$count-check" "$root/kittenfs" restore --check --from "$scratch/ours"
    grep -q "^$(printf %d "$count" | sed ':a; s/\B[0-9]\{3\}\>/,&/; ta') objects checked" "$scratch/out"
    echo "| $count |$(for run in first again check; do echo " $(median "$count-$run" 1 1 %.0f) |"; done | tr -d '\n')"
  done
}

circumstances
echo "- $("$restic" version)"
printf '\n| backup | seconds: KittenFS; restic | ratio (least–most) |\n|---|---|---|\n'
for part in "$@"; do
  new_store
  case $part in
    documents)
      add_files letters 100 10 50000 text
      add_files photos 20 10 2000000
      add_files videos 1 10 20000000
      compare documents
      ;;
    small)
      add_files notes 200 100 4000
      compare small
      ;;
    scale) scale ;;
    *) echo "error: the parts are documents, small and scale" >&2 && exit 2 ;;
  esac
done
