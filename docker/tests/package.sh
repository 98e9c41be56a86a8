#!/usr/bin/env bash
# The files of a release, each used without the checkout.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=docker/test-lib.sh
. "${self%/*}/../test-lib.sh"
# shellcheck source=docker/publish-test.sh
. "$ROOT/docker/publish-test.sh"

debian=$cluster-debian
release=$scratch/release
remove_cluster() { docker rm -f -v "$debian" "$cluster"-{image,archive,published,minio}; }

builds() {
  quietly "$ROOT/.github/release.sh" "$release"
  cd "$release"
  sha256sum -c SHA256SUMS
  contains "$(cat THIRD-PARTY.txt)" io.javalin:javalin
  ! grep -i 'unknown license' THIRD-PARTY.txt || fail "a dependency has no licence"
}
set_up "release.sh builds all files" builds
version=$(dpkg-deb -f "$release"/*.deb Version)

keeps_a_file() { # CONTAINER
  local address
  address=http://$(address_of "$1" 3000)
  await "that it stores a file" put_file "$address/kv/cat.jpg" "$scratch/cat.jpg" 2>/dev/null
  has_file "$address/kv/cat.jpg" "$scratch/cat.jpg"
  contains "$(curl -fsS "$address/ui/manual")" "Is it for me?"
  contains "$(curl -fsS -d link "$address/ui/qr")" path
}

start_machine() { # NAME IMAGE FILE
  docker run --detach --name "$1" --publish 127.0.0.1::3000 --env KITTEN_HOST=0.0.0.0 --env KITTEN_INSECURE=true \
    --entrypoint sleep "${KITTEN_RUNTIME_IMAGE:-$2}" 3600 >/dev/null
  docker cp "$3" "$1:/tmp"
}

package_works() {
  start_machine "$debian" debian:bookworm-slim "$release"/*.deb
  docker exec "$debian" sh -c 'rm -rf /usr/lib/jvm && ! command -v java'
  quietly docker exec "$debian" sh -c 'dpkg -i /tmp/*.deb && test -s /usr/lib/kittenfs/kittenfs.[aj][os][ta]'
  contains "$(dpkg-deb -c "$release"/*.deb)" share/doc/kittenfs/copyright
  contains "$(dpkg-deb -c "$release"/*.deb)" share/doc/kittenfs/THIRD-PARTY.txt
  contains "$(dpkg-deb -c "$release"/*.deb)" share/doc/kittenfs/changelog.gz
  docker exec --detach "$debian" kittenfs serve /var/lib/kittenfs
  keeps_a_file "$debian"
  contains "$(docker exec "$debian" kittenfs ls kv:)" cat.jpg
}
check "the package stores and returns a file, on a Debian without Java" package_works

trusts_authority() {
  contains "$(docker exec "$debian" /usr/lib/kittenfs/runtime/bin/keytool -list -v -cacerts -storepass changeit 2>&1)" CN=Private-Authority
}

follows_the_system() {
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=Private-Authority -keyout /dev/null -out "$scratch/ca.crt" 2>/dev/null
  # What update-ca-certificates does, which this machine may lack.
  docker exec --interactive "$debian" sh -c 'mkdir -p /etc/ssl/certs && cat >>/etc/ssl/certs/ca-certificates.crt' <"$scratch/ca.crt"
  docker exec "$debian" /etc/ca-certificates/update.d/kittenfs
  trusts_authority
  quietly docker exec "$debian" sh -c 'dpkg -i /tmp/*.deb'
  trusts_authority
  quietly docker exec "$debian" sh -c 'dpkg -r kittenfs && test ! -e /usr/lib/kittenfs && /etc/ca-certificates/update.d/kittenfs'
}
check "the package trusts an authority of the system, also after an upgrade" follows_the_system

archive_works() {
  start_machine "$cluster-archive" eclipse-temurin:25-jre "$release/kittenfs-$version.tar.gz"
  docker exec "$cluster-archive" sh -c 'tar -C /opt --strip-components 1 -xzf /tmp/*.tar.gz && test -s /opt/bin/kittenfs.cmd'
  docker exec "$cluster-archive" grep -q io.javalin:javalin /opt/share/doc/kittenfs/THIRD-PARTY.txt
  docker exec --detach "$cluster-archive" /opt/bin/kittenfs serve /data
  keeps_a_file "$cluster-archive"
}
check "the archive does, with the Java of the machine" archive_works

image_works() {
  quietly docker rmi --no-prune "kittenfs:$version"
  quietly docker load -i "$release"/*-image-*.tar.gz
  quietly docker run --detach --name "$cluster-image" --publish 127.0.0.1::3000 --env KITTEN_INSECURE=true "kittenfs:$version"
  keeps_a_file "$cluster-image"
}
check "the image does" image_works

compose_file_works() {
  compose_file=$(realpath --relative-to="$ROOT/docker" "$scratch/compose.yml")
  # shellcheck disable=SC2016
  sed -n '/^```yaml compose.yml/,/^```$/p' "$ROOT/docs/docker.md" |
    sed -e '/^```/d' -e "s/build: .*/image: kittenfs:$version/" -e "s/:3000:/:$base:/" >"$scratch/compose.yml"
  trap 'quietly compose down --volumes' EXIT
  quietly compose up -d
  await "that it stores a value" put "http://admin:choose-a-password@127.0.0.1:$base/kv/mood" happy 2>/dev/null
  refuses 401 put "http://127.0.0.1:$base/kv/mood" sad
}
check "the compose file of the manual starts a store with a password" compose_file_works

example_builds() {
  mkdir "$scratch/repository" "$scratch/example"
  tar -C "$scratch/repository" -xzf "$release"/*-maven.tar.gz
  ls "$scratch"/repository/io/kittenfs/kittenfs-{api,client,junit}/*/*-{sources,javadoc}.jar >/dev/null
  cp -r "$ROOT"/examples/maven/{pom.xml,src} "$scratch/example"
  AWS_EC2_METADATA_DISABLED=true quietly mvn -B -f "$scratch/example" -Dmaven.repo.local="$scratch/repository" test
}
check "the example project builds with the Maven artifacts" example_builds

check "a tag publishes all with one token, also when repeated, and the published images start" publishes

finish
