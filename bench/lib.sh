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
  "$java" ${JAVA_OPTS-"@$root/scripts/java.options"} -jar "$1" --port "$2" --data "${KEPT:-$scratch}/$3" "${@:4}" >>"$scratch/$3.log" 2>&1 &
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

await_ready() { # PORT
  curl -fs --retry 120 --retry-delay 1 "http://127.0.0.1:$1/ready" >/dev/null ||
    { echo "error: the node at port $1 is not ready after two minutes" >&2; exit 1; }
}

owners() { # PORT: the owner of each slot, one per line
  curl -fs "http://127.0.0.1:$1/map" | sed 's/.*"slots":\[\([^]]*\)\].*/\1/' | tr ',' '\n'
}

is_spread() { # PORT WORKERS: whether each of so many has the ideal number of slots or one off
  owners "$1" | awk -v n="$2" '
    /^[0-9]+$/ { count[$1]++ }
    END {
      for (i in count) { owners++; all += count[i]; if (count[i] < int(1024 / n) || count[i] > 1024 / n + 1) bad = 1 }
      exit !(owners == n && all == 1024 && !bad)
    }'
}

# Repeats a command until the slots are spread, for an hour at most.
until_spread() { # PORT WORKERS COMMAND...
  local end=$((SECONDS + 3600))
  until is_spread "$1" "$2"; do
    [ "$SECONDS" -lt "$end" ] || { echo "error: the slots are not spread over $2 workers after an hour" >&2; exit 1; }
    "${@:3}"
  done
}

await_spread() { # PORT WORKERS [PAUSE]
  until_spread "$1" "$2" sleep "${3:-0.1}"
}

fill() { # PORTS PREFIX COUNT BYTES
  # shellcheck disable=SC2086
  "$java" "$bench/Fill.java" "$2" "$3" "$4" $1
}

# Makes the cluster hold KEYS (2000) values of 100 bytes below /kv/many/. If KEPT names a directory, the nodes keep their
# data there, so that the next run finds them.
hold_keys() { # PORT
  held=${KEYS:-2000}
  local last=http://127.0.0.1:$1/kv/many/$((held - 1)) status
  # A node that cannot answer yet must not make a full cluster look empty.
  status=$(curl -sSI --retry 600 --retry-delay 1 --retry-connrefused "$last" | awk '/^HTTP/ { last = $2 } END { print last }')
  [ "$status" -lt 500 ] || { echo "error: $last still answers $status after ten minutes" >&2; exit 1; }
  [ "$status" = 200 ] || wrk -t1 -c64 -d24h --timeout 5m -s "$bench/fill.lua" "http://127.0.0.1:$1" -- "$held" >&2
}

# Prints up to 20,000 of those keys, evenly spread. Of many keys, readers and writers get different ones: what was just
# written is read from memory.
some_keys() { # get|put
  local step first=0
  step=$(((held + 19999) / 20000))
  [ "$1" = get ] || first=$((step / 2))
  seq -f many/%.0f "$first" "$step" $((held - 1))
}

# Hundredths of a second of processor time, for itself and in the system, since a process began.
used() { # PID
  sed 's/.*) //' "/proc/$1/stat" | awk '{ print $12 + $13 }'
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

# Transfers 100 MB once, and records MB/s unless round is 0. The time includes a sync of the file SYNCED, if that is set.
transfer() { # CASE CURL_ARGUMENTS...
  local begin
  begin=$(now)
  curl -fsS -o /dev/null "${@:2}"
  [ -z "${SYNCED:-}" ] || sync "$SYNCED"
  [ "$round" -eq 0 ] ||
    awk -v begin="$begin" -v end="$(now)" 'BEGIN { print 100 / (end - begin) }' >>"$scratch/result.$1"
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
  [ -z "${held:-}" ] || echo "- KittenFS holds $held keys"
  local options=${JAVA_OPTS-those of the scripts}
  echo "- $("$java" -version 2>&1 | sed -n 's/.*version "\([^"]*\)".*/Java \1/p')," \
    "options: ${options//"@$root/scripts/java.options"/those of the scripts,}; wrk and the nodes share the machine, over loopback"
}

# Prints the tables on standard input. All other output of the scripts goes to standard error.
report() { # TITLE
  printf '## %s\n' "$1"
  cat
}
