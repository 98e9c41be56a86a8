#!/usr/bin/env bash
# minio.yml: KittenFS in the place of MinIO. Needs MinIO and its mc for Linux.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=docker/test-lib.sh
. "${self%/*}/../test-lib.sh"

compose_file=tests/minio.yml
export KITTEN_TAG=$KITTEN_TAG-minio PORT=$base
export STORE_IMAGE=kittenfs-clients:$KITTEN_TAG
remove_cluster() { compose down --volumes --timeout 0 --rmi all; }

if [[ $(MC_UPDATE=off mc --version 2>&1) != *linux*MinIO* ]] || ! command -v minio >/dev/null; then
  say "NOT tested: MinIO or its mc for Linux is not installed"
  exit 0
fi

starts() {
  quietly docker build -f "$ROOT/docker/Dockerfile" --target minio -t "kittenfs:$KITTEN_TAG" \
    --build-arg KITTEN_BUILD_IMAGE --build-arg KITTEN_RUNTIME_IMAGE "$ROOT"
  cp "$(command -v mc)" "$(command -v minio)" "$scratch"
  printf 'FROM kittenfs:%s\nENV MC_UPDATE=off MINIO_UPDATE=off MINIO_BROWSER=off\nCOPY mc minio /usr/local/bin/\n' \
    "$KITTEN_TAG" >"$scratch/Dockerfile"
  quietly docker build -t "kittenfs-clients:$KITTEN_TAG" "$scratch"
  runs_the_application
}
runs_the_application() {
  quietly compose up -d
  [ "$(docker wait "$(compose ps -a -q application)")" = 0 ]
}
set_up "with MinIO, the job makes a public bucket, and the application uploads to it" starts

quietly compose down
STORE_IMAGE=kittenfs:$KITTEN_TAG
set_up "they run again with only the image changed" runs_the_application

is_public() { [ "$(curl -fsS "$(url_of "$PORT")/uploads/cat.txt")" = meowmeow ]; }
check "anyone reads what both runs have written" is_public

status_with() { curl -s -o /dev/null -w '%{http_code}' --aws-sigv4 aws:amz:us-east-1:s3 -u "admin:$1" "$(url_of "$PORT")/"; }
checks_the_password() { [ "$(status_with a-password) $(status_with another-one)" = "200 403" ]; }
check "a wrong password is refused" checks_the_password

is_ready() { docker exec "$(service minio)" mc ready local; }
check "the health check mc ready works" is_ready

finish
