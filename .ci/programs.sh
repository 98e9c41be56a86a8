# shellcheck shell=bash
# For .ci/run: installs the programs that suites need, and builds earlier releases. Sourced, never run.

RELEASES=$CACHE/releases
KEYCLOAK=26.4.7
export PATH="$PATH:/usr/sbin:/sbin:$CACHE/programs/bin:$CACHE/minio-2023/bin:$CACHE/restic-new/bin:$CACHE/keycloak-$KEYCLOAK/bin"

# Prints the home of a JDK, or nothing if this machine has none of that version.
home_of_jdk() { # MAJOR_VERSION
  local java home
  java=$(readlink -f "$(find_java)")
  for home in "${java%/bin/*}" /usr/lib/jvm/* /Library/Java/JavaVirtualMachines/*/Contents/Home "$CACHE"/jdk-*/lib/jvm; do
    if [ -x "$home/bin/javac" ] && grep -qs "^JAVA_VERSION=\"$1[.\"-]" "$home/release"; then
      say "$home"
      return
    fi
  done
}

is_installed() { # PROGRAM
  case $1 in
    boto3) /usr/bin/python3 -c 'import boto3' 2>/dev/null ;;
    terraform-provider-aws) [ -d "$CACHE/programs/plugins/registry.terraform.io/hashicorp/aws" ] ;;
    ruby-aws-sdk-s3) /usr/bin/ruby -r aws-sdk-s3 -e "" 2>/dev/null ;;
    faketime) ls /usr/lib/*/faketime >/dev/null 2>&1 ;;
    jdk-*) [ -n "$(home_of_jdk "${1#jdk-}")" ] ;;
    *) type -P "$1" >/dev/null ;;
  esac
}

# Prints the packages of a program, after their source: apt, or conda if Debian has none.
packages_of() { # PROGRAM
  case $1 in
    aws) echo apt awscli ;;
    boto3) echo apt python3-boto3 ;;
    chromedriver) echo apt chromium chromium-driver ;;
    htpasswd) echo apt apache2-utils ;;
    ip) echo apt iproute2 ;;
    mkfs.btrfs) echo apt btrfs-progs ;;
    nginx) echo apt nginx-light ;;
    nix) echo apt nix-bin ;;
    pgbackrest) echo apt pgbackrest postgresql ;;
    pip) echo apt python3-pip ;;
    promtool) echo apt prometheus ;;
    wine) echo apt wine wine64 ;;
    duckdb) echo conda duckdb-cli duckdb-extension-httpfs ;;
    docker-buildx | garage | gh | gitea | litestream | s5cmd | terraform-provider-aws | traefik) echo conda "$1" ;;
    helm) echo conda kubernetes-helm ;;
    mc) echo conda minio-client ;;
    minio) echo conda minio-server ;;
    jdk-* | kc.sh | minio-2023 | restic-new) ;;
    npm) echo conda nodejs=26 ;;
    pwsh) echo conda powershell ;;
    tofu) echo conda opentofu ;;
    weed) echo conda seaweedfs ;;
    *) echo apt "$1" ;;
  esac
}

# Prints the packages from one source that missing programs need.
missing_packages() { # SOURCE PROGRAM...
  local program
  for program in "${@:2}"; do is_installed "$program" || packages_of "$program"; done | sed -n "s/^$1 //p"
}

# Keycloak is a Maven artifact.
install_keycloak() {
  local part status=0
  mkdir -p "$CACHE" && part=$(mktemp -d "$CACHE/keycloak.XXXXXX") || return
  mvn -q -B -N dependency:copy -Dartifact="org.keycloak:keycloak-quarkus-dist:$KEYCLOAK:zip" -DoutputDirectory="$part" &&
    unzip -q "$part"/*.zip -d "$part" && mv "$part/keycloak-$KEYCLOAK" "$CACHE" || status=$?
  rm -rf "$part"
  return "$status"
}

# Installs the programs that are missing, and with npm the packages of package.json. Exit status 77 if some still are.
# shellcheck disable=SC2086 # lists of packages
install_programs() { # PROGRAM...
  local packages program as_root="" verb=create status=0
  [ "$(id -u)" -eq 0 ] || as_root="sudo -n"
  packages=$(missing_packages apt "$@")
  if [ -n "$packages" ] && is_installed apt-get; then
    $as_root apt-get update -qq
    $as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $packages
  fi
  packages=$(missing_packages conda "$@")
  if [ -n "$packages" ] && is_installed micromamba; then
    [ ! -d "$CACHE/programs/conda-meta" ] || verb=install
    micromamba $verb -y -q -p "$CACHE/programs" --override-channels -c conda-forge $packages
  fi
  if [[ " $* " == *" minio-2023 "* ]] && ! is_installed minio-2023 && is_installed micromamba; then
    micromamba create -y -q -p "$CACHE/minio-2023" --override-channels -c conda-forge minio-server=2023.08.23.10.07.06 &&
      ln -sf minio "$CACHE/minio-2023/bin/minio-2023"
  fi
  if [[ " $* " == *" restic-new "* ]] && ! is_installed restic-new && is_installed micromamba; then
    # Under another name, beside Debian's.
    micromamba create -y -q -p "$CACHE/restic-new" --override-channels -c conda-forge restic &&
      mv "$CACHE/restic-new/bin/restic" "$CACHE/restic-new/bin/restic-new"
  fi
  for program in "$@"; do
    if [[ $program = jdk-* ]] && ! is_installed "$program" && is_installed micromamba; then
      micromamba create -y -q -p "$CACHE/$program" --override-channels -c conda-forge "openjdk=${program#jdk-}"
    fi
  done
  if [[ " $* " == *" kc.sh "* ]] && ! is_installed kc.sh; then install_keycloak; fi
  for program in java mvn git curl "$@"; do
    is_installed "$program" || { echo "$program is missing, and could not be installed." >&2 && status=$CANNOT_RUN; }
  done
  [[ " $* " != *" npm "* ]] || ! is_installed npm || npm ci --ignore-scripts --no-audit --no-fund --no-update-notifier || return
  return "$status"
}

# Builds the jars of an earlier commit into $RELEASES/COMMIT, unless they are there. Only JDK 17 compiles them all.
build_release() { # COMMIT
  local sources status=0
  [ ! -d "$RELEASES/$1" ] || return 0
  git cat-file -e "$1^{commit}" 2>/dev/null || {
    echo "This clone lacks commit $1. Run git fetch --unshallow." >&2
    return "$CANNOT_RUN"
  }
  install_programs jdk-17 || return
  # Outside of this clone, whose commit would become the version of the jars.
  mkdir -p "$RELEASES" && sources=$(mktemp -d) || return
  git archive "$1" | tar -xf - -C "$sources" &&
    JAVA_HOME=$(home_of_jdk 17) mvn -q -B -f "$sources/pom.xml" -P '!error-prone' -DskipTests -DskipTestClasses=true -Dkittenfs.commit="$1" \
      -pl "worker,master$([ ! -d "$sources/app" ] || echo ,app)" -am package &&
    mkdir -p "$RELEASES/$1.part" &&
    find "$sources" \( -name kittenfs.jar -o -name kittenfs-worker.jar -o -name kittenfs-master.jar \) \
      -exec cp {} "$RELEASES/$1.part" \; &&
    mv "$RELEASES/$1.part" "$RELEASES/$1" || status=$?
  rm -rf "$sources"
  return "$status"
}
