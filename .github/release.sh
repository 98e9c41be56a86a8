#!/usr/bin/env bash
# Builds all files of a release from the last commit, for this processor: the archive, the Debian package, the images,
# the Maven artifacts, the list of dependencies, and checksums. Publishes nothing.
# usage: release.sh [DIRECTORY]     (target/release by default; it must be new or empty)
# Needs Debian or Ubuntu, and Docker. The Debian package gets the Java of JAVA_HOME.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=scripts/lib.sh
. "${self%/*}/../scripts/lib.sh"

help_if_asked "$@"
[ $# -le 1 ] || usage_error "give one directory"
target=${1:-$ROOT/target/release}
mkdir -p "$target"
target=$(cd "$target" && pwd)
[ -z "$(ls -A "$target")" ] || fail "$target is not empty. Name a new directory"
command -v dpkg-deb >/dev/null || fail "the Debian package needs dpkg-deb"
docker version >/dev/null || fail "the image needs a running Docker engine"
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
git clone -q "$ROOT" "$scratch/sources"
cd "$scratch/sources"

mvn -B -q -P 'release,!error-prone' -DskipTests -DskipTestClasses=true -DskipNodeJars=true -Dmaven.install.skip \
  -DaltDeploymentRepository="release::file://$scratch/maven" -pl junit -am deploy
version=$(sed -n 's/^version=//p' api/target/maven-archiver/pom.properties)
cp app/target/generated-sources/license/THIRD-PARTY.txt "$target"
# Only the libraries for users are published, with their parent.
(cd "$scratch/maven" && tar --exclude='*-tests.jar*' -czf "$target/kittenfs-$version-maven.tar.gz" \
  io/kittenfs/kittenfs{,-api,-client,-junit}/"$version")

scripts/package.sh "$target"

build_image() { # OPTION...
  docker build -q -f docker/Dockerfile --build-arg KITTEN_COMMIT="$(git rev-parse --short=8 HEAD)" \
    --build-arg KITTEN_BUILD_IMAGE --build-arg KITTEN_RUNTIME_IMAGE "$@" .
}
build_image -t "kittenfs:$version"
build_image -t "kittenfs:$version-minio" --target minio
docker save "kittenfs:$version"{,-minio} | gzip -1 >"$target/kittenfs-$version-image-$(dpkg --print-architecture).tar.gz"

cd "$target"
sha256sum kittenfs* THIRD-PARTY.txt | tee SHA256SUMS
