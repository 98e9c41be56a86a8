# shellcheck shell=bash
# Remembers which tests have passed, by the hash of their inputs. Sourced after lib.sh, never run.

CACHE=${XDG_CACHE_HOME:-$HOME/.cache}/kittenfs
# Each file here is named by the hash of the inputs with which something has passed.
PASSES=$CACHE/passes
# What the jars are built from, as pathspecs of git.
# shellcheck disable=SC2034
PRODUCT=('*/src/main/*' '*pom.xml' .mvn)

# Prints the names of these files, committed or not.
files_of() { comm -23 <(git ls-files -co --exclude-standard -- "$@" | sort -u) <(git ls-files -d -- "$@" | sort); } # PATHSPEC...

# Prints one hash of the names and the contents of these files, committed or not.
hash_of_files() ( # PATHSPEC...
  cd "$ROOT" || exit
  files=$(files_of "$@")
  { say "$files" && git hash-object --stdin-paths <<<"$files"; } | git hash-object --stdin
)

# Prints the file that records a pass with these inputs, on this Java and this engine.
pass_file() { # INPUT...
  local java
  java=$(find_java) || return
  printf '%s/' "$PASSES"
  printf '%s\n' "$(readlink -f "$java")" "${KITTEN_ENGINE:-auto}" "$@" | git hash-object --stdin
}
