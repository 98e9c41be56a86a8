# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # shared with the other files of table.sh
# Lets the programs take turns, and prints their rows. A PROGRAM is the name of the variable that has its ports.

# Divides the connections among the addresses of a program.
run() { # CASE PROGRAM CONNECTIONS SCRIPT ARGUMENT...
  local ports threads token=()
  read -r -a ports <<<"${!2}"
  threads=$((${#ports[@]} == 1 ? 2 : ${#ports[@]}))
  [ "$5" != "$scratch/keys" ] || token=(-H "Authorization: Bearer $secret")
  sync
  NODES=${!2} measured "$1 of $2" -t$(($3 < threads ? $3 : threads)) -c"$3" -d"${seconds}s" --timeout 60s "${token[@]}" \
    -s "$4" "$scheme://127.0.0.1:${ports[0]}" -- "${@:5}" >>"$scratch/result.$1-$2"
}

start_builds() { # MACHINES [FLAG...]
  if [ -n "${OTHER:-}" ]; then
    KITTENFS=$OTHER case_prefix=other- start_kittenfs "$@"
    other=$kittenfs other_pid=$kittenfs_pid
  fi
  start_kittenfs "$@"
}

# Calls a function with each build as its PROGRAM.
each_build() { # FUNCTION CASE ARGUMENT...
  local build
  for build in $(in_turn "${builds[@]}"); do
    [ -z "${OTHER:-}" ] || settle "$kittenfs_pid" "$other_pid"
    "$1" "$2" "$build" "${@:3}"
  done
}

# Calls a function with each build and each of the peers, whenever the one before has come to rest.
each_store() { # FUNCTION CASE ARGUMENT...
  local program
  for program in $(in_turn "${builds[@]}" "${peers[@],,}"); do
    "$1" "$2" "$program" "${@:3}"
    settle "$(pid_of "$program")"
  done
}

pid_of() { # PROGRAM
  local name=$1_pid
  echo "${!name}"
}

# Runs a command, and notes its seconds, the processor seconds of the server, and the units a second.
timed() { # CASE PROGRAM UNITS COMMAND...
  local begin before seconds pid
  pid=$(pid_of "$2")
  sync
  before=$(used "$pid") begin=$(now)
  "${@:4}" >/dev/null 2>"$scratch/errors" </dev/null || { echo "error: $1 of $2 failed:" && cat "$scratch/errors" && exit 1; } >&2
  seconds=$(since "$begin")
  echo "$seconds" >>"$scratch/result.$1-seconds-$2"
  awk -v ticks=$(($(used "$pid") - before)) 'BEGIN { print ticks / 100 }' >>"$scratch/result.$1-work-$2"
  awk -v units="$3" -v seconds="$seconds" 'BEGIN { print units / seconds }' >>"$scratch/result.$1-$2"
}

heading() { # UNIT
  printf '\n| %s | KittenFS | others | rate, as a share of theirs (least–most) |\n|---|---|---|---|\n' "$1"
}

# Prints the cells of KittenFS and of the others.
figures() { # CASE FUNCTION ARGUMENT...
  local name others=""
  for name in "${peers[@]}" ${OTHER:+other}; do others+="${others:+; }$name $("$2" "$1-${name,,}" "${@:3}")"; done
  echo "$("$2" "$1-kittenfs" "${@:3}") | $others"
}

ratios() { # CASE
  local name all=""
  for name in "${peers[@]}" ${OTHER:+other}; do all+="${all:+; }$(ratio "$1-kittenfs" "$1-${name,,}")"; done
  echo "$all"
}

row() { # TITLE CASE
  echo "| $1 | $(figures "$2" median 1 1 %.0f) | $(ratios "$2") |"
}
