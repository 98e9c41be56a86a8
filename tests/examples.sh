#!/usr/bin/env bash
# Installs the libraries in the local Maven repository, and builds the projects in examples/ from there.
# usage: examples.sh     Run mvn package first.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=tests/lib.sh
. "${self%/*}/lib.sh"

help_if_asked "$@"
cd "$ROOT"

mvn -q -B -N install:install
version=$(sed -n 's/^version=//p' api/target/maven-archiver/pom.properties)
for module in api client junit; do
  mvn -q -B -N install:install-file -DpomFile=$module/pom.xml -Dfile="$module/target/kittenfs-$module-$version.jar"
done
for example in examples/*/pom.xml; do
  AWS_EC2_METADATA_DISABLED=true mvn -q -B -f "$example" test
done
