# shellcheck shell=bash
# Functions that the scripts share. Sourced, never run; works with bash 3.2. The script that sources this file sets
# self to its own path first, with symbolic links resolved, and finds this file by it.
# Functions print their results and set no variables. answer=$(function) ends the script if the function fails;
# `local answer=$(function)` would continue.

unset CDPATH # it would make cd print and go elsewhere
# In two steps, because the directory of the scripts may be a link itself.
ROOT=$(cd -P "$(dirname "${BASH_SOURCE[0]}")" && cd .. && pwd -P)
KITTEN_HOME=${KITTEN_HOME:-$HOME/.kittenfs}
# How many seconds a node may take to become healthy, or to stop.
KITTEN_PATIENCE=${KITTEN_PATIENCE:-60}

say() { printf '%s\n' "$*"; }

fail() {
  printf 'error: %s\n' "$*" >&2
  exit 1
}

# Prints the comment at the top of the script as its help.
# shellcheck disable=SC2154
help_if_asked() { # ARGUMENT...
  local argument
  for argument in "$@"; do
    case $argument in
      -h | --help) sed -n -e 1d -e '/^#/!q' -e 's/^# \{0,1\}//p' "$self" && exit ;;
    esac
  done
}

# Reports wrong arguments: prints the error and the usage, and exits with 2.
# shellcheck disable=SC2154
usage_error() { # WHAT
  printf 'error: %s\n' "$1" >&2
  sed -n 's/^# \(usage: .*\)/\1/p' "$self" >&2
  exit 2
}

# Prints the path of the cluster's secret. The file is missing if the cluster has none.
secret_file() { printf '%s' "${KITTEN_CLUSTER_SECRET_FILE:-$KITTEN_HOME/cluster-secret}"; }

# Runs curl with the certificate authority and the secret of the cluster, if it has them. The secret is passed on
# standard input, because other users can see command lines. No proxy is used, because the nodes are on this machine.
curl() {
  local secret
  set -- --noproxy '*' "$@"
  ! has_tls || set -- --cacert "$KITTEN_HOME/tls/ca.pem" "$@"
  if [ -f "$(secret_file)" ]; then
    # Without the byte order mark and the line end that an editor may add.
    secret=$(tr -d '\r' <"$(secret_file)") || return
    secret=${secret#$'\xef\xbb\xbf'}
    secret=${secret//\\/\\\\}
    secret=${secret//\"/\\\"}
    printf 'header = "Authorization: Bearer %s"\n' "$secret" | command curl -K - "$@"
  else
    command curl "$@"
  fi
}

# Prints the command that installs a missing program on this system, to end an error message.
how_to_install() { # jdk | a package that has the same name everywhere
  if command -v apt-get >/dev/null 2>&1; then
    printf 'Install it with\n  sudo apt-get install %s' "${1/jdk/openjdk-25-jdk}"
  elif command -v dnf >/dev/null 2>&1; then
    printf 'Install it with\n  sudo dnf install %s' "${1/jdk/java-25-openjdk-devel}"
  elif command -v apk >/dev/null 2>&1; then
    printf 'Install it with\n  sudo apk add %s' "${1/jdk/openjdk25-jdk}"
  elif command -v brew >/dev/null 2>&1; then
    printf 'Install it with\n  brew install %s' "${1/jdk/openjdk@25}"
    # Homebrew does not add this Java to the PATH.
    [ "$1" != jdk ] || printf '\n  export JAVA_HOME="%s"' "\$(brew --prefix openjdk@25)"
  else
    printf 'Install %s.' "${1/jdk/a JDK 25 or later}"
  fi
}

# The Maven of a Linux distribution may be too old.
NEEDS_MAVEN="Maven 3.10 or later builds the jars. Get it from https://maven.apache.org/download.cgi"

# The same for Java, and also for Maven if both are missing.
how_to_install_java() {
  how_to_install jdk
  command -v mvn >/dev/null 2>&1 || printf '\n%s' "$NEEDS_MAVEN"
}

# Creates KITTEN_HOME, with the directories for pid files, logs, imports and data, and prints its path, absolute
# and without links. Scripts that start or stop nodes begin with KITTEN_HOME=$(make_home), because that path
# identifies their nodes.
make_home() {
  local home
  mkdir -p "$KITTEN_HOME" || fail "cannot create KITTEN_HOME $KITTEN_HOME"
  home=$(cd "$KITTEN_HOME" && pwd -P) || exit
  mkdir -p "$home/run" "$home/logs" "$home/import" "$home/data" || exit
  printf '%s' "$home"
}

need() { # PROGRAM
  type -P "$1" >/dev/null || fail "$1 is not installed. $(how_to_install "$1")"
}

# Prints the path of a Java 25 or later.
find_java() {
  local java version major
  if [ -n "${JAVA_HOME:-}" ]; then
    java=$JAVA_HOME/bin/java
    [ -x "$java" ] || fail "JAVA_HOME is $JAVA_HOME, but there is no bin/java in it. Correct or unset it."
  else
    java=$(command -v java) || fail "Java is not installed; KittenFS needs a JDK 25 or later. $(how_to_install_java)"
  fi
  # Asking Java itself would delay each command.
  version=$(readlink -f "$java")
  version=$(sed -n 's/^JAVA_VERSION="\(.*\)"/\1/p' "${version%/bin/*}/release" 2>/dev/null || true)
  [ -n "$version" ] || version=$("$java" -version 2>&1 | sed -n 's/.*version "\([^"]*\)".*/\1/p')
  major=${version#1.} # 1.8 is Java 8
  major=${major%%[!0-9]*}
  [ -n "$major" ] || fail "$java does not run: $("$java" -version 2>&1 | tail -n 1)"
  [ "$major" -ge 25 ] ||
    fail "$java is Java $version; KittenFS needs a JDK 25 or later. $(how_to_install_java)
JAVA_HOME names another Java than the first on the PATH."
  printf '%s' "$java"
}

# Checks for Maven and a compiler. Only building needs them, not running.
need_build_tools() { # JAVA
  command -v mvn >/dev/null 2>&1 || fail "mvn is not installed; $NEEDS_MAVEN"
  command -v "${JAVA_HOME:+$JAVA_HOME/bin/}javac" >/dev/null 2>&1 ||
    fail "$1 comes without javac; a JDK 25 or later builds the jars. $(how_to_install jdk)"
}

check_number() { # NAME VALUE MAXIMUM
  case $2 in
    '' | *[!0-9]* | ??????*) usage_error "$1 is a number from 0 to $3, not \"$2\"" ;;
  esac
  [ "$2" -le "$3" ] || usage_error "$1 is a number from 0 to $3, not $2"
}

check_port() {
  check_number "a port" "$1" 65535
  [ "$1" -gt 0 ] || usage_error "port 0 is not allowed; choose a fixed port"
}

# Whether the nodes under KITTEN_HOME use TLS.
has_tls() { [ -f "$KITTEN_HOME/tls/cert.pem" ]; }

url_of() { if has_tls; then printf 'https://127.0.0.1:%s' "$1"; else printf 'http://127.0.0.1:%s' "$1"; fi; }

port_in_use() { (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; }

# Whether every key of the cluster can be read and written.
can_reach_keys() { curl -fs -m 5 -o /dev/null "$1/ready" 2>/dev/null; } # MASTER_URL

is_healthy() { curl -fs -m 5 -o /dev/null "$1/health" 2>/dev/null; }

jar_of() { # worker | master | app
  case $1 in
    app) printf '%s/app/target/kittenfs.jar' "$ROOT" ;;
    *) printf '%s/%s/target/kittenfs-%s.jar' "$ROOT" "$1" "$1" ;;
  esac
}

# Prints the path of the AOT cache for a Java: beside the jar, so that `mvn clean` removes it, too.
archive_of() { # JAVA
  printf '%s/app/target/kittenfs-%s.aot' "$ROOT" "$(readlink -f "$1" | cksum | cut -d ' ' -f 1)"
}

is_stale() { # JAR: missing, or older than a source
  [ -f "$1" ] || return 0
  [ -n "$(find "$ROOT/pom.xml" "$ROOT"/{,common/}*/{pom.xml,src/main} -type f -newer "$1" 2>/dev/null)" ]
}

build_modules() { # JAVA LOG TREE MODULES [ARGUMENT OF MAVEN]...
  local jar jars=("$3/app/target/kittenfs.jar" "$3/worker/target/kittenfs-worker.jar" "$3/master/target/kittenfs-master.jar")
  need_build_tools "$1"
  # Maven would write into the files that running nodes read their classes from.
  for jar in "${jars[@]}"; do [ ! -f "$jar" ] || mv -f "$jar" "$jar.old"; done
  (cd "$3" && mvn -q -B -DskipTests "${@:5}" -pl "$4" -am package) >"$2" 2>&1 </dev/null || {
    # `down` needs a jar to stop running nodes.
    for jar in "${jars[@]}"; do [ ! -f "$jar.old" ] || mv -f "$jar.old" "$jar"; done
    fail_with_maven_log "the build failed" "$2"
  }
  rm -f "${jars[@]/%/.old}"
  # Give the build output to the user who called sudo.
  [ -z "${SUDO_UID:-}" ] || chown -R "$SUDO_UID" "$3"/{,common/}*/target
}

# Builds kittenfs.jar if it is missing or old, and prepares fast starts. The jars of a master and a worker alone are
# kept current if they exist.
build_if_needed() { # JAVA
  local jar jars oldest log=$ROOT/target/build.log only_app=true
  jars=("$(jar_of app)")
  oldest=${jars[0]}
  for jar in "$(jar_of worker)" "$(jar_of master)"; do
    [ -f "$jar" ] || continue
    jars+=("$jar")
    only_app=false
    [ ! "$jar" -ot "$oldest" ] || oldest=$jar
  done
  # Each look at the sources delays every command.
  if is_stale "$oldest"; then
    need_build_tools "$1"
    mkdir -p "$ROOT/target"
    say "building KittenFS, which takes a minute or two ..." >&2
    build_modules "$1" "$log" "$ROOT" app -DskipTestClasses=true -P '!error-prone' -DskipNodeJars="$only_app"
    # Maven does not rewrite a jar whose content stays the same, so mark it as current.
    touch -c "${jars[@]}"
  fi
  write_archive "$1" "${jars[0]}"
}

# Writes an AOT cache once for each build and each Java. KittenFS also starts without one, only more slowly, so a
# failure is ignored; an empty file prevents a second attempt.
write_archive() { # JAVA JAR
  local archive
  archive=$(archive_of "$1")
  if [ ! -w "${archive%/*}" ] || { [ -f "$archive" ] && [ "$archive" -nt "$2" ]; }; then return 0; fi
  say "preparing fast starts (once after each build) ..." >&2
  # Removes the archives of earlier builds.
  find "${archive%/*}" -name 'kittenfs-*.aot' ! -newer "$2" -exec rm -f {} +
  "$ROOT/scripts/archive.sh" "$archive" "$1" "@$ROOT/scripts/java.options" -jar "$2" serve \
    >"${archive%/*}/archive.log" 2>&1 || : >"$archive"
}

# Maven names the cause first, and ends with the same advice for every failure. Java's warnings and Maven's list of
# its jars may come before the cause.
fail_with_maven_log() { # WHAT LOG
  {
    printf 'error: %s\n' "$1"
    printf 'The first lines of %s:\n' "$2"
    sed -e '/^WARNING: /d' -e '/^constituent/d' "$2" | sed -n '1,20s/^/  | /p'
  } >&2
  exit 1
}

# Checks the number of copies for a new cluster. If it is empty, the master decides.
check_replicas() { # VALUE
  case $1 in
    '' | 1 | 3) ;;
    *[!0-9]*) usage_error "--replicas is 1 or 3, not \"$1\"" ;;
    *[02468]) usage_error "an even number of copies survives no more failures than one copy fewer; use 1 or 3" ;;
    *) usage_error "this version keeps 1 or 3 copies of each value, not $1" ;;
  esac
}
