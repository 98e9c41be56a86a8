#!/usr/bin/env bash
# minio.yml: KittenFS in the place of MinIO. Needs MinIO's mc for Linux.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=docker/test-lib.sh
. "${self%/*}/../test-lib.sh"

compose_file=tests/minio.yml
export KITTEN_TAG=$KITTEN_TAG-minio PORT=$base
remove_cluster() { compose down --volumes --timeout 0 --rmi all; }

if [[ $(MC_UPDATE=off mc --version 2>&1) != *linux*MinIO* ]]; then
  say "NOT tested: MinIO's mc for Linux is not installed"
  exit 0
fi

starts() {
  quietly docker build -f "$ROOT/docker/Dockerfile" -t "kittenfs:$KITTEN_TAG" \
    --build-arg KITTEN_BUILD_IMAGE --build-arg KITTEN_RUNTIME_IMAGE "$ROOT"
  cp "$(command -v mc)" "$scratch/mc"
  printf 'FROM kittenfs:%s\nENV MC_UPDATE=off\nCOPY mc /usr/local/bin/mc\n' "$KITTEN_TAG" >"$scratch/Dockerfile"
  quietly docker build -t "kittenfs-clients:$KITTEN_TAG" "$scratch"
  quietly compose up -d
  [ "$(docker wait "$(compose ps -a -q application)")" = 0 ]
}
set_up "the job makes a public bucket, and the application uploads to it" starts

is_public() { [ "$(curl -fsS "$(url_of "$PORT")/uploads/cat.txt")" = meow ]; }
check "anyone reads the upload" is_public

status_with() { curl -s -o /dev/null -w '%{http_code}' --aws-sigv4 aws:amz:us-east-1:s3 -u "admin:$1" "$(url_of "$PORT")/"; }
checks_the_password() { [ "$(status_with a-password) $(status_with another-one)" = "200 403" ]; }
check "a wrong password is refused" checks_the_password

is_ready() { docker exec "$(service minio)" mc ready local; }
check "the health check mc ready works" is_ready

finish
