#!/usr/bin/env bash
# The Debian package, on a Debian without Java.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=docker/test-lib.sh
. "${self%/*}/../test-lib.sh"

debian=$cluster-debian
remove_cluster() { docker rm -f -v "$debian"; }

makes_packages() {
  quietly "$ROOT/scripts/package.sh" "$scratch/packages"
  ls "$scratch/packages"/*.tar.gz "$scratch/packages"/*.deb
}
set_up "package.sh makes an archive and a Debian package" makes_packages

installs() {
  docker run --detach --name "$debian" --publish 127.0.0.1::3000 --entrypoint sleep \
    "${KITTEN_RUNTIME_IMAGE:-debian:bookworm-slim}" 3600 \
    >/dev/null
  docker exec "$debian" sh -c 'rm -rf /usr/lib/jvm && ! command -v java'
  docker cp "$scratch/packages/." "$debian:/tmp"
  quietly docker exec "$debian" sh -c 'dpkg -i /tmp/*.deb && test -s /usr/lib/kittenfs/kittenfs.[aj][os][ta]'
  docker exec --detach "$debian" env KITTEN_HOST=0.0.0.0 KITTEN_INSECURE=true kittenfs serve /var/lib/kittenfs
  await "that it stores a value" put "http://$(address_of "$debian" 3000)/kv/mood" happy
  contains "$(docker exec "$debian" kittenfs ls kv:)" mood
  quietly docker exec "$debian" dpkg -r kittenfs
}
check "it installs on a Debian without Java, and kittenfs serve stores a value" installs

starts_without_installation() {
  mkdir "$scratch/unpacked"
  tar -C "$scratch/unpacked" --strip-components 1 -xzf "$scratch/packages"/*.tar.gz
  contains "$("$scratch/unpacked/bin/kittenfs" --version)" kittenfs
}
check "the archive runs where it is unpacked, with the Java of the machine" starts_without_installation

finish
