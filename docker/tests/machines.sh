#!/usr/bin/env bash
# three-machines.yml: three equal services.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=docker/test-lib.sh
. "${self%/*}/../test-lib.sh"

compose_file=three-machines.yml
export KITTEN_INSECURE=true KITTEN_TAG=$KITTEN_TAG-machines PORT_A=$base PORT_B=$((base + 1)) PORT_C=$((base + 2))
remove_cluster() { compose down --volumes --timeout 0 --rmi all; }

is_complete() {
  [[ $(curl -fs -m 10 "$(url_of "$PORT_B")/") == *'"replicas":3'*'"up":3'*'"suspect":0'*'"problems":[]'*'"takeover":true'* ]]
}

founds() {
  quietly compose build a
  quietly compose up -d --no-build
  await "a cluster with three copies" is_complete
}
set_up "three equal services found one cluster" founds

sends_a_zip_file() {
  put "$(url_of "$PORT_A")/kv/folder/cat.txt" meow
  curl -fsS -m 30 -o "$scratch/folder.zip" "$(url_of "$PORT_B")/kv:zip?prefix=folder/"
  contains "$(unzip -p "$scratch/folder.zip" cat.txt)" meow
}
check "a container with a read-only root sends a ZIP file" sends_a_zip_file

replaces_the_first() {
  put_file "$(url_of "$PORT_A")/kv/cat.jpg" "$scratch/cat.jpg"
  quietly docker rm -f "$(service a)"
  quietly docker volume rm "${cluster}_a"
  await "a takeover" curl -fs -m 10 -o /dev/null -X POST "$(url_of "$PORT_C")/add_worker?url=http://later:3001"
  quietly compose up -d --no-build a
  await "three copies again" is_complete
  has_file "$(url_of "$PORT_A")/kv/cat.jpg" "$scratch/cat.jpg"
}
check "the first one is lost with its volume, and returns empty" replaces_the_first

finish
