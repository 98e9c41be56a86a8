#!/usr/bin/env bash
# Runs the code blocks of the README and the guides, word for word. Each page gets namespaces of its own, with only a
# loopback network, and with private changes to /etc and /var. Exit status 77: root or a program is missing.
# usage: guides.sh [PAGE...]     such as tour; all by default
# A block "sh" runs, "sh server" starts a server, "sh background" runs beside the next ones, and "LANGUAGE FILE" is
# saved. "# → TEXT" after a command is its HTTP status, or a part of its output. A block "output" has lines that the
# block before it prints; words with digits may differ, and "…" is any text. guide-steps/PAGE.sh does what the prose says.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=tests/lib.sh
. "${self%/*}/lib.sh"
# shellcheck source=tests/guide-steps/common.sh
. "$ROOT/tests/guide-steps/common.sh"

help_if_asked "$@"
PATH=$PATH:/usr/sbin:/sbin
mapfile -t PAGES < <(basename -s .sh "$ROOT"/tests/guide-steps/*.sh | grep -vx common)

run_pages() { # PAGE...
  local program programs="ansible aws caddy ccache certbot chromium duckdb gcc git ip mc minio nginx node pebble pgbackrest
    promtool rclone openssl restic ruby s3fs tofu traefik"
  [ "$*" != README ] || programs="aws ip"
  if [ "$(id -u)" -ne 0 ] || ! unshare --net --mount true; then
    cannot_run "The guides need root, and namespaces of Linux."
  fi
  for program in $programs; do
    command -v "$program" >/dev/null || cannot_run "$program is missing. .ci/run installs what the guides need."
  done
  build_if_needed "$(find_java)"
  [[ " $* " != *" applications "* ]] ||
    mvn -B -q -f "$ROOT/tests/hadoop.xml" dependency:build-classpath -Dmdep.outputFile="$ROOT/target/hadoop.classpath"
  printf '%s\n' "$@" | xargs -P 2 -n 1 timeout -s KILL 600 unshare --net --mount --pid --fork --kill-child --mount-proc "$self"
}

isolate() {
  local directory
  for directory in /dev/shm /run; do mount -t tmpfs none $directory; done
  for directory in /etc /var /mnt; do
    mkdir -p /run/{upper,work}$directory
    mount -t overlay none -o lowerdir=$directory,upperdir=/run/upper$directory,workdir=/run/work$directory $directory
  done
  ip link set lo up
  for n in 1 2 3 4; do ip address add 10.0.0.$n/32 dev lo; done
  printf '127.0.0.1 localhost %s\n10.0.0.1 files.example.org minio.example.org www.example.org\n' "$HOSTNAME" >/etc/hosts
  unset "${!KITTEN_@}" "${!AWS_@}" "${!XDG_@}" {http,https}_proxy {HTTP,HTTPS}_PROXY
  export HOME=/run/home USER=root TMPDIR=/dev/shm PATH=/run/bin:$PATH
  export AWS_EC2_METADATA_DISABLED=true MC_UPDATE=off MINIO_UPDATE=off CHECKPOINT_DISABLE=1
  mkdir -p /run/bin ~/.config/kittenfs
  ln -s "$ROOT/kittenfs" /run/bin
  export JAVA_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData"
  cd ~
}

# Prints a page as a script. Each heading, and the end, calls the step PAGE_HEADING if there is one.
script_of() { # PAGE FILE
  local line indent="" kind="" file="" block="" inside=false
  echo "step ${1//-/_}"
  while IFS= read -r line; do
    if [[ $line =~ ^(\ *)\`\`\`([a-z]*)\ ?(.*) ]] && ! $inside; then
      inside=true indent=${BASH_REMATCH[1]} kind=${BASH_REMATCH[2]} file=${BASH_REMATCH[3]} block=""
    elif [ "$line" = "$indent\`\`\`" ]; then
      inside=false
      case "$kind $file" in
        "sh ") printf 'begin_block\n%s' "$block" ;;
        "sh server") printf 'begin_block\nserve %q\n' "$block" ;;
        "output ") printf 'expect_lines %q\n' "$block" ;;
        "sh background") printf '(%s) &\n' "$block" ;;
        *" "?*) printf 'printf %%s %q >%q\n' "$block" "$file" ;;
      esac
    elif $inside; then
      [[ $line != *"  # → "* ]] || printf -v line 'expect %q %q' "${line#*  # → }" "${line%%  # → *}"
      block+=${line#"$indent"}$'\n'
    elif [[ $line =~ ^##+\ (.*) ]]; then
      line=${BASH_REMATCH[1],,}
      echo "step ${1//-/_}_${line//[^a-z]/_}"
    fi
  done <"$2"
  echo "step ${1//-/_}_end"
}

step() { if declare -F "before_$1" >/dev/null; then "before_$1"; fi; }

await() { until "$@"; do sleep 0.2; done; }

# An HTTP error fails a page, unless the page states it.
curl() { command curl -fsS -D /run/headers "$@"; }

expect() { # STATUS_OR_TEXT COMMAND
  local output
  if [[ $1 =~ ^[2-5][0-9][0-9]$ ]]; then
    rm -f /run/headers
    eval "$2" >/dev/null || [ "$1" -ge 400 ]
    grep "^HTTP/[0-9.]* $1" /run/headers
  else
    output=$(eval "$2")
    [[ $output = *"$1"* ]]
  fi
}

begin_block() { block_start=$(wc -c </run/output); }

# Makes the words with digits equal, and all white space.
without_figures() { sed -E 's/[[:alnum:]]*[0-9][[:alnum:].,:+-]*/0/g; s/[[:space:]]+/ /g; s/^ | $//g'; }

expect_lines() { # LINES
  local line pattern printed
  printed=$(tail -c +$((block_start + 1)) /run/output | without_figures)
  while IFS= read -r line; do
    pattern=$(sed 's/[][\.*^$]/\\&/g; s/…/.*/g' <<<"$line")
    [ -z "$line" ] || grep -qx -- "$pattern" <<<"$printed" || { echo "The block has not printed: $line" && return 1; }
  done < <(without_figures <<<"$1")
}

machines=(.)
servers=()

# Runs a command on each of the machines, and saves the configuration that the first one prints.
serve() { # COMMAND
  local machine
  for machine in "${machines[@]}"; do
    mkdir -p "$machine"
    : >"$machine/log"
    (cd "$machine" && KITTEN_HOST=${machine#.} exec bash -c "exec env $1") >"$machine/log" 2>&1 &
    servers+=($!)
  done
  for machine in "${machines[@]}"; do
    until grep -q 'Ctrl-C stops it' "$machine/log"; do
      kill -0 "${servers[@]}"
      sleep 0.2
    done
  done
  cat "${machines[0]}/log"
  [ -s ~/.config/kittenfs/config ] || sed -nE 's/^ +(KITTEN_(URL|TOKEN|TLS_CA)=)/\1/p' "${machines[0]}/log" >~/.config/kittenfs/config
}

stop_servers() {
  kill "${servers[@]}"
  wait "${servers[@]}" || true
  servers=()
}

run_page() { # PAGE
  local file=$ROOT/docs/$1.md status
  [ "$1" != README ] || file=$ROOT/README.md
  # shellcheck source=/dev/null
  . "$ROOT/tests/guide-steps/$1.sh"
  isolate
  script_of "$1" "$file" >/run/page.sh
  set +e
  # shellcheck source=/dev/null
  (BASH_XTRACEFD=9 && set -ex && . /run/page.sh) >>/run/output 2>&1 9>/run/trace </dev/null
  status=$?
  [ $status -ne 0 ] || { say "ok - $1, $SECONDS seconds" && return; }
  tail -n 25 /run/trace /run/output log ./*/log 2>/dev/null | cut -c -300
  fail "the page $1 does not work as it is written"
}

if [ $$ -eq 1 ]; then run_page "$1"; elif [ $# -gt 0 ]; then run_pages "$@"; else run_pages "${PAGES[@]}"; fi
