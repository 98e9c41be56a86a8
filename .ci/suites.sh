# shellcheck shell=bash
# For .ci/run: reads the files in .ci/suites. Sourced, never run.
#
# The file of a suite has these kinds of lines. Each line "tests" or "run" is a phase.
#   tests 2: AIT BIT         classes, and how many run at a time
#   run: tests/scripts.sh     a command
#   paths: raft common/log   what the suite is about: --since runs it if one of these, or of its classes, has changed.
#                            Its inputs are these and all code of the product
#   inputs: docker           the same, for a slow suite whose only inputs these are
#   needs: rclone            programs to install; programs.sh knows their packages
#   releases: 163faeac       earlier commits to build
#   seed: varies             its first seed comes from the hash of the product, so each change meets new cases
#   alone: REASON            no other suite runs meanwhile
#   apart: REASON            it does not run beside another suite that has this line
#   waits: REASON            it needs little processor time, so it may run beside two other suites

# Prints the file of a suite, with each line that ends in a backslash joined to the next.
lines_of() { sed -e :a -e '/\\$/N; s/ *\\\n */ /; ta' ".ci/suites/$1"; } # SUITE

# Prints the words after a key in the file of a suite, one on each line.
values() { lines_of "$1" | sed -n "s/^$2: //p" | tr ' ' '\n'; } # SUITE KEY

has_line() { grep -q "^$2: " ".ci/suites/$1"; } # SUITE KEY

# Prints all names, the gate first.
all_suites() {
  echo gate
  printf '%s\n' .ci/suites/* | sed 's|.*/||' | grep -vx gate
}

# Prints the source files of test classes.
sources_of() { # CLASS...
  local classes=("${@/#/*/}")
  git ls-files -co --exclude-standard "${classes[@]/%/.java}"
}

# Whether a suite, its test classes or one of its paths differs from a commit.
has_changed() { # SUITE COMMIT
  local paths=(pom.xml ".ci/suites/$1") path
  while read -r path; do paths+=("$path"); done < <(values "$1" paths && values "$1" inputs)
  while read -r path; do paths+=("*/$path.java"); done < <(values "$1" 'tests [0-9]')
  [ -n "$(git diff --name-only "$2" -- "${paths[@]}" && git ls-files --others --exclude-standard -- "${paths[@]}")" ]
}

# Prints the hashes of the files that a phase depends on, apart from the product.
# shellcheck disable=SC2086 # lists of paths and of classes
hash_of_inputs() { # SUITE LINE
  local paths sources
  paths="pom.xml scripts/lib.sh tests/lib.sh .ci/run .ci/phases.sh $(values "$1" paths && values "$1" inputs)"
  case $2 in
    run:*) hash_of_files $paths ;;
    *)
      # Its own classes and all helpers, but no other tests.
      sources=$(sources_of ${2#*: })
      hash_of_files $sources
      hash_of_files $paths '*/src/test/*' ':!*Test.java' ':!*IT.java'
      ;;
  esac
}
