#!/bin/sh
# Runs kittenfs.jar with the options in java.options or JAVA_OPTS, and with an AOT cache if there is one.
# usage: launch.sh NAME JAVA JAR ARCHIVE [ARGUMENT...]     NAME is how users call it
set -eu
name=$1 java=$2 jar=$3 archive=$4
shift 4
command=${1:-}
# If standard input is closed, Java would read one of its own files in its place. This makes each read fail.
(true 3<&0) 2>/dev/null || exec 0>/dev/null
# Otherwise Java reads non-ASCII letters in file names as question marks.
[ "$(locale charmap 2>/dev/null)" = UTF-8 ] || export LC_ALL=C.UTF-8
options=${JAVA_OPTS+set}
case " $* " in
  *" --foreground "*) ;;
  " up "* | " start "* | " down "*) options="" ;; # their nodes get JAVA_OPTS
esac
compiler="" messages=""
case " $* " in
  " serve "* | " master "* | " worker "* | " up "* | " start "* | " demo "*)
    # Otherwise each of eight arenas a core keeps what it once needed.
    export MALLOC_ARENA_MAX="${MALLOC_ARENA_MAX:-2}"
    ;;
  *)
    # Standard output may be data, so Java's own messages go to standard error.
    messages="-XX:+DisplayVMOutputToStderr -Xlog:all=off -Xlog:all=warning,aot=off,cds=off:stderr"
    [ ! -s "${archive%.aot}-commands.aot" ] || archive=${archive%.aot}-commands.aot
    # Only transfers gain from the second compiler, which uses the processor's instructions for AES and SHA.
    # The other commands end before it pays to compile what the cache's profiles name.
    case $command in
      cp | mv | cat | mirror | backup | restore | import | diff) ;;
      *) compiler="-XX:TieredStopAtLevel=1 -XX:-AOTReplayTraining" ;;
    esac
    ;;
esac
set -- -Dkittenfs.command="$name" -jar "$jar" "$@"
# Java ignores an archive that does not match; these options suppress its warning.
if [ -s "$archive" ]; then
  case "${JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" in
    # Java refuses to start with both.
    *-Xshare* | *-XX:Shared* | *ClassesAtExit*) ;;
    *) set -- -XX:AOTCache="$archive" -Xlog:aot=off -Xlog:cds=off "$@" ;;
  esac
fi
# shellcheck disable=SC2086
[ -z "$options" ] || exec "$java" $messages $JAVA_OPTS "$@"
# For these two, the second compiler pays only for cryptography, so a limit of one node makes it give up all other code.
# It takes the cipher of TLS early, which is slow until then.
case $command in
  cp | cat)
    set -- -XX:CompileCommand=quiet '-XX:CompileCommand=MaxNodeLimit,*::*,1' \
      '-XX:CompileCommand=MaxNodeLimit,sun.security.provider.*::*,80000' \
      '-XX:CompileCommand=MaxNodeLimit,com.sun.crypto.provider.*::*,80000' \
      '-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.G*::*,0.02' "$@"
    ;;
  # It needs the second compiler for all its code, but with less inlining that reaches the cipher sooner. Its chunks
  # should not outlive the young generation.
  backup)
    set -- -XX:MaxInlineLevel=3 -XX:FreqInlineSize=50 -XX:InlineSmallCode=500 -Xms96m -Xmn64m \
      -XX:CompileCommand=quiet '-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.C*::*,0.02' "$@"
    ;;
esac
# Not as @FILE: Java 8 cannot read that, and would not report that it is too old.
# shellcheck disable=SC2046,SC2086
exec "$java" $(sed '/^#/d' "${0%/*}/java.options") $messages $compiler "$@"
