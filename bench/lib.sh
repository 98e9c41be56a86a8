# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # used by the scripts, and set by them
# Functions that the measuring scripts share. They set `bench` and `root` and then source this file.
# Sets scratch, a directory for data and results. At the end, stops all nodes and removes the directory.
case ${1:-} in -h | --help) sed -n -e 1d -e '/^#/!q' -e 's/^# \{0,1\}//p' "$0" && exit ;; esac
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
worker_jar=$root/worker/target/kittenfs-worker.jar
master_jar=$root/master/target/kittenfs-master.jar
mkdir -p "${BENCH_DATA:-$root/target}"
scratch=$(mktemp -d "${BENCH_DATA:-$root/target}/bench.XXXXXX")
pids=""

end_nodes() {
  local pid
  for pid in $pids; do
    kill "$pid" 2>/dev/null || true
  done
  for pid in $pids; do
    wait "$pid" 2>/dev/null || true
  done
  pids=""
}

clean_up() {
  end_nodes
  rm -rf "$scratch"
}
trap clean_up EXIT

now() { date +%s.%N; }

since() { awk -v from="$1" -v to="$(now)" 'BEGIN { printf "%.3f\n", to - from }'; }

say() { echo "$(date +%T) $*" >&2; }

need_jars() { # JAR...
  local jar
  for jar in "$@"; do
    [ -f "$jar" ] || { echo "error: build the jars first: mvn package" >&2; exit 1; }
  done
}

need() { # TOOL...
  local tool
  for tool in "$@"; do
    command -v "$tool" >/dev/null || { echo "error: $tool is needed" >&2; exit 1; }
  done
}

free_port() {
  local port
  while :; do
    port=$((20000 + RANDOM % 10000))
    (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null || break
  done
  echo "$port"
}

# Starts a jar and waits until it is healthy; sets pid. Polls often, for precise start times.
start_node() { # JAR PORT NAME ARGUMENTS...
  # shellcheck disable=SC2086
  "$java" ${JAVA_OPTS-"@$root/scripts/java.options"} -jar "$1" --port "$2" --data "$scratch/$3" "${@:4}" >>"$scratch/$3.log" 2>&1 &
  pid=$!
  pids="$pids $pid"
  until curl -fs -o /dev/null "http://127.0.0.1:$2/health"; do
    kill -0 "$pid" 2>/dev/null || { cat "$scratch/$3.log" >&2; exit 1; }
    sleep 0.02
  done
}

# Starts another program and waits until it answers.
start_peer() { # NAME URL COMMAND...
  "${@:3}" >"$scratch/$1.log" 2>&1 &
  pids="$pids $!"
  until curl -s -o /dev/null "$2"; do
    kill -0 $! 2>/dev/null || { cat "$scratch/$1.log" >&2; exit 1; }
    sleep 0.05
  done
}

# Starts a worker of the master at a port and waits until it has an index; sets port and pid.
start_worker_of() { # MASTER_PORT NAME
  port=$(free_port)
  # shellcheck disable=SC2086
  start_node "$worker_jar" "$port" "$2" --master "http://127.0.0.1:$1" ${WORKER_FLAGS:-}
  until curl -fs "http://127.0.0.1:$port/getindex" | grep -q '[0-9]'; do sleep 0.05; done
}

# Hundredths of a second of processor time, for itself and in the system, since a process began.
used() { # PID
  sed 's/.*) //' "/proc/$1/stat" | awk '{ print $12 + $13 }'
}

# Waits until the servers rest, for at most patience (5) seconds. Otherwise the compiler and the compactions of one would
# count against the next.
settle() { # PID...
  local before=-99 total pid
  for _ in $(seq $((5 * ${patience:-5}))); do
    total=0
    for pid in "$@"; do total=$((total + $(used "$pid"))); done
    [ $((total - before)) -gt 3 ] || break
    before=$total
    sleep 0.2
  done
}

# Prints the names in the order of this round, so that they take turns in being first.
in_turn() { # NAME...
  local skipped=$(((${round:-1} - 1) % $#))
  echo "${@:skipped+1}" "${@:1:skipped}"
}

# Runs wrk and prints its line of results. Fails if any request failed.
measured() { # CASE WRK_ARGUMENTS...
  local line
  line=$(wrk "${@:2}" | sed -n 's/^RESULT //p')
  [ -n "$line" ] || { echo "error: wrk gave no result for $1" >&2; return 1; }
  case $line in
    *" 0") echo "$line" ;;
    *) echo "error: requests failed in $1: $line" >&2; return 1 ;;
  esac
}

# Prints the median of a column.
median() { # CASE COLUMN DIVISOR FORMAT
  summary "$@" | sed 's/ (.*//'
}

# Prints "median (least–most)" of a column.
summary() { # CASE COLUMN DIVISOR FORMAT
  awk -v column="$2" -v divisor="$3" '{ print $column / divisor }' "$scratch/result.$1" | sort -g |
    awk -v format="$4" '{ v[NR] = $1 }
      END {
        median = NR % 2 ? v[(NR + 1) / 2] : (v[NR / 2] + v[NR / 2 + 1]) / 2
        printf format " (" format "–" format ")", median, v[1], v[NR]
      }'
}

# Prints the median of the ratios of two cases in each round, and "(least–most)".
ratio() { # CASE CASE
  paste -d' ' "$scratch/result.$1" "$scratch/result.$2" | awk '{ print $1 / $(NF / 2 + 1) }' | sort -g |
    awk '{ v[NR] = $1 } END { printf "%.2f (%.2f–%.2f)", NR % 2 ? v[(NR + 1) / 2] : (v[NR / 2] + v[NR / 2 + 1]) / 2, v[1], v[NR] }'
}

# Prints the commit, the machine and the software.
circumstances() {
  local commit
  commit=$(git -C "$root" rev-parse --short HEAD 2>/dev/null || echo unknown)
  [ -z "$(git -C "$root" status --porcelain --untracked-files=no 2>/dev/null)" ] || commit="$commit with changes"
  echo "- commit: $commit, $(date -u +%Y-%m-%d)"
  echo "- machine: $(nproc) cores of $(sed -n 's/^model name[^:]*: //p' /proc/cpuinfo | sed -n 1p)," \
    "$(awk '/^MemTotal/ { printf "%.0f", $2 / 1048576 }' /proc/meminfo) GiB of memory," \
    "$(uname -s) $(uname -r | cut -d. -f1,2), $(df -T "$scratch" | awk 'NR == 2 { print $2 }')"
  local options=${JAVA_OPTS-those of the scripts}
  echo "- $("$java" -version 2>&1 | sed -n 's/.*version "\([^"]*\)".*/Java \1/p')," \
    "options: ${options//"@$root/scripts/java.options"/those of the scripts,}; wrk and the nodes share the machine, over loopback"
}

# Prints the tables on standard input. All other output of the scripts goes to standard error.
report() { # TITLE
  printf '## %s\n' "$1"
  cat
}
