#!/usr/bin/env bash
# Public set-ups of MinIO, each by its command, variables, user, health check and job. Each runs first on MinIO, and then
# on the image of KittenFS with the same volume. The applications themselves do not run. Needs MinIO and its mc for Linux.
# ONLY=PATTERN runs the set-ups whose name matches.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=docker/test-lib.sh
. "${self%/*}/../test-lib.sh"

if [[ $(MC_UPDATE=off mc --version 2>&1) != *linux*MinIO* ]] || ! command -v minio >/dev/null; then
  say "NOT tested: MinIO or its mc for Linux is not installed"
  exit 0
fi

reference=kittenfs-reference:$KITTEN_TAG plain=kittenfs:$KITTEN_TAG-plain with_mc=kittenfs:$KITTEN_TAG-mc
store=$cluster-store
remove_store() {
  docker rm -fv "$store" >/dev/null 2>&1 || true
  docker volume rm -f "$store" "$store-2" >/dev/null
}
remove_cluster() {
  remove_store
  docker network rm "$cluster"
  docker rmi "$reference" "$plain" "$with_mc"
}

build() { # TAG ARGUMENT...
  quietly docker build -f "$ROOT/docker/Dockerfile" --target minio -t "$@" \
    --build-arg KITTEN_BUILD_IMAGE --build-arg KITTEN_RUNTIME_IMAGE "$ROOT"
}
builds_the_images() {
  build "$plain"
  mkdir "$scratch/reference"
  cp "$(command -v mc)" "$(command -v minio)" "$scratch/reference"
  install /dev/stdin "$scratch/reference/docker-entrypoint.sh" <<'SCRIPT'
#!/bin/sh
[ "$1" != minio ] || shift
exec minio "$@"
SCRIPT
  cat >"$scratch/reference/Dockerfile" <<DOCKERFILE
FROM $plain
RUN rm /usr/bin/docker-entrypoint.sh
COPY mc docker-entrypoint.sh /usr/bin/
COPY minio /usr/local/bin/
ENV MINIO_UPDATE=off MINIO_BROWSER=off MINIO_CI_CD=on
ENTRYPOINT ["/usr/bin/docker-entrypoint.sh"]
DOCKERFILE
  quietly docker build -t "$reference" "$scratch/reference"
  build "$with_mc" --build-arg "KITTEN_MC_IMAGE=$reference"
  quietly docker network create --internal "$cluster"
}
set_up "the images are built" builds_the_images

# ---------------------------------------------------------------- one set-up
# These variables describe it. A set-up overrides them for its own call.

VOLUME=/data PORT=9000 SCHEME=http IMAGE=$plain OWNER=0
NAMES=(MINIO_ROOT_USER MINIO_ROOT_PASSWORD) ROOT_USER=admin PASSWORD=a-password
HEALTH='curl -fk SCHEME://localhost:PORT/minio/health/live' RETRIES=120
JOB=true    # runs in a container of its own, with the alias s
INSIDE=true # runs in the container of the store
BUCKET=""   # one that the set-up makes itself
FOR_MINIO="" # a command that MinIO's own image has by default

start() { # IMAGE OPTION... -- COMMAND...
  local image=$1 options=() health=${HEALTH//PORT/$PORT}
  shift
  while [ "$1" != -- ]; do options+=("$1") && shift; done
  shift
  # shellcheck disable=SC2086
  [ "$image" != "$reference" ] || set -- "$@" $FOR_MINIO
  [ "${NAMES[0]}" = none ] || options+=(-e "${NAMES[0]}=$ROOT_USER" -e "${NAMES[1]}=$PASSWORD")
  docker rm -fv "$store" >/dev/null 2>&1 || true
  quietly docker run -d --name "$store" --network "$cluster" --network-alias minio --user "$OWNER" -v "$store:$VOLUME:nocopy" \
    --health-cmd "${health//SCHEME/$SCHEME}" --health-interval 1s --health-timeout 5s --health-start-period 1s \
    --health-retries "$RETRIES" "${options[@]}" "$image" "$@"
}

state() { docker inspect -f '{{.State.Status}} {{.State.Health.Status}}' "$store"; }
has_started() { [ "$(state)" != "running starting" ]; }

require_healthy() {
  await "the start" has_started
  [ "$(state)" = "running healthy" ] || fail "the container is $(state): $(docker logs "$store" 2>&1 | tail -n 20)"
}

client() { # COMMANDS
  timeout 120 docker run --rm --init --network "$cluster" --entrypoint bash -e MC_INSECURE=true "$reference" -euo pipefail -c "
    until curl -fsk -o /dev/null $SCHEME://minio:$PORT/minio/health/cluster; do sleep 0.2; done
    mc alias set s $SCHEME://minio:$PORT '$ROOT_USER' '$PASSWORD' >/dev/null
    $1"
}

prepare_volume() {
  remove_store
  quietly docker run --rm -v "$store:/a" -v "$store-2:/b" --entrypoint chown "$reference" "$OWNER" /a /b
}

runs_on_minio() { # OPTION... -- COMMAND...
  prepare_volume
  start "$reference" "$@"
  require_healthy
  quietly client true
  quietly timeout 60 docker exec "$store" sh -ec "$INSIDE"
  quietly client "$JOB; mc mb s/old; echo meow | mc pipe s/old/cat.txt"
  quietly docker stop "$store"
}

# In a new container, so that only the volume can have what an earlier one wrote.
runs_on_kittenfs() { # CLIENT_COMMANDS OPTION... -- COMMAND...
  start "$IMAGE" "${@:2}"
  require_healthy
  quietly client true
  quietly timeout 60 docker exec "$store" sh -ec "$INSIDE; kittenfs ls kv:"
  quietly client "$JOB; ${BUCKET:+mc ls s/$BUCKET;} $1"
  quietly docker stop "$store"
}

moves() { # OPTION... -- COMMAND...
  runs_on_minio "$@"
  runs_on_kittenfs 'mc cat s/old/cat.txt | grep meow; echo purr | mc pipe s/old/new.txt' "$@"
  runs_on_kittenfs 'mc cat s/old/new.txt | grep purr' "$@"
  [ -n "$BUCKET" ] || return 0
  prepare_volume
  runs_on_kittenfs true "$@"
}

is_refused() { # WORDS OPTION... -- COMMAND...
  start "$IMAGE" "${@:2}"
  [ "$(timeout 60 docker wait "$store")" != 0 ]
  contains "$(docker logs "$store" 2>&1)" "$1"
}

moves_no_further() { # WORDS OPTION... -- COMMAND...
  runs_on_minio "${@:2}"
  is_refused "$@"
}

is_chosen() { [[ $1 =~ ${ONLY:-.} ]]; }
works() { ! is_chosen "$1" || check "$1 works" moves "${@:2}"; }                          # NAME OPTION... -- COMMAND...
stops() { ! is_chosen "$1" || check "$1 stops, and names $2" moves_no_further "${@:2}"; } # NAME WORDS OPTION... -- COMMAND...
with_old_names() {
  local NAMES=(MINIO_ACCESS_KEY MINIO_SECRET_KEY)
  "$@"
}
without_root() {
  local NAMES=(none)
  "$@"
}

# ---------------------------------------------------------------- the public set-ups

console=(--console-address :9001)
shell=(--entrypoint sh)
chart="/usr/bin/docker-entrypoint.sh minio server DRIVES -S /etc/minio/certs/ --address :9000 --console-address :9001"
makes_a_bucket='mc mb --ignore-existing s/files'

HEALTH='mc ready local' RETRIES=5 BUCKET=langfuse works Langfuse "${shell[@]}" -- \
  -c 'mkdir -p /data/langfuse && minio server --address ":9000" --console-address ":9001" /data'
VOLUME=/minio_data ROOT_USER=minioadmin PASSWORD=minioadmin with_old_names works Milvus -- minio server /minio_data "${console[@]}"
ROOT_USER=rag_flow works RAGFlow -e MINIO_HOST=minio -e MINIO_PORT=9000 -- server "${console[@]}" /data
VOLUME=/export works Plane -- server /export --console-address :9090
HEALTH='mc ready local' JOB=$makes_a_bucket works Supabase -- server "${console[@]}" /data
JOB="$makes_a_bucket; mc anonymous set public s/files" works Iceberg -e MINIO_DOMAIN=minio -- server /data "${console[@]}"
BUCKET=loki-ruler works Loki -e MINIO_PROMETHEUS_AUTH_TYPE=public "${shell[@]}" -- \
  -euc 'mkdir -p /data/loki-data /data/loki-ruler && minio server /data'
BUCKET=tempo with_old_names works Tempo "${shell[@]}" -- -euc 'mkdir -p /data/tempo && minio server /data --console-address :9001'
PORT=19000 BUCKET=posthog works PostHog "${shell[@]}" -- \
  -c 'mkdir -p /data/posthog && minio server --address ":19000" --console-address ":19001" /data'
works AppFlowy -e MINIO_BROWSER_REDIRECT_URL=http://localhost/minio -- server /data "${console[@]}"
VOLUME=/mnt/data works Penpot -- minio server /mnt/data "${console[@]}"
VOLUME=/storage OWNER=1000 works Airbyte -- server /storage
VOLUME=/storage JOB=$makes_a_bucket with_old_names works Velero --tmpfs /config -- server /storage --config-dir=/config
HEALTH="timeout 5 bash -c ':>/dev/tcp/127.0.0.1/9000'" with_old_names works Budibase -- server /data "${console[@]}"
works "Reactive Resume" -e MINIO_ADDRESS=:9000 -e MINIO_CONSOLE_ADDRESS=:9001 -- server /data
OWNER=1000 HEALTH='mc ready local' JOB="$makes_a_bucket; mc version enable s/files" works "La Suite Docs" --entrypoint "" -- \
  minio server "${console[@]}" /data
JOB="$makes_a_bucket; mc anonymous set public s/files" works "Open edX" -e MINIO_DOMAIN=files.example.org -- \
  server /data --address :9000 "${console[@]}"
HEALTH='mc ready local' works Coolify -e MINIO_SERVER_URL=http://minio:9000 -- server /data "${console[@]}"
VOLUME=/export OWNER=1000 JOB="$makes_a_bucket; mc admin user add s console console123
  mc admin policy attach s consoleAdmin --user console || mc admin user info s console | grep consoleAdmin" \
  works "MinIO's chart" --tmpfs /etc/minio/certs "${shell[@]}" -- -ce "${chart/DRIVES//export}"
VOLUME=/export-0 OWNER=1000 JOB=$makes_a_bucket works "Loki's chart" --hostname loki-0 -v "$store-2:/export-1" \
  --tmpfs /etc/minio/certs "${shell[@]}" -- -ce "${chart/DRIVES/'http://loki-{0...0}/export-{0...1}'}"
printf '# The root user\r\nexport MINIO_ROOT_USER=admin\r\nMINIO_ROOT_PASSWORD="a-password"\r\nMINIO_VOLUMES="/mnt/data"' >"$scratch/config.env"
VOLUME=/mnt/data without_root works "A file of variables" -v "$scratch/config.env:/etc/config.env:ro" \
  -e MINIO_CONFIG_ENV_FILE=/etc/config.env -- minio server "${console[@]}"
VOLUME=/bitnami/minio/data FOR_MINIO="server /bitnami/minio/data" works Trigger.dev -e MINIO_DEFAULT_BUCKETS=packets --
IMAGE=$with_mc ROOT_USER=minio-user-a/b+9 BUCKET=b2-eu-cen \
  INSIDE='mc alias set h0 http://minio:9000 minio-user-a/b+9 a-password && mc mb -p h0/b2-eu-cen' works Ente -- \
  server /data --address :9000 "${console[@]}"
IMAGE=$with_mc BUCKET=lobe INSIDE='until [ -e /tmp/done ]; do sleep 0.2; done' works LobeChat "${shell[@]}" -- -c '
  minio server /data --address :9000 --console-address :9001 & trap "kill $!; wait" TERM
  until curl -fs http://localhost:9000/minio/health/live; do sleep 1; done
  sleep 5
  mc alias set own http://localhost:9000 admin a-password; mc mb own/lobe; touch /tmp/done
  wait'
works Mattermost -e "MINIO_KMS_SECRET_KEY=a-key:$(head -c 32 /dev/zero | base64)" -- server /data "${console[@]}"
BUCKET=mimir works Mimir --entrypoint "" -- sh -c 'mkdir -p /data/mimir && silo server --quiet /data'
ROOT_USER=minioadmin PASSWORD=minioadmin without_root stops Huly MINIO_ROOT_PASSWORD -- server /data --address :9000 "${console[@]}"

refuses_compression() {
  local JOB='mc admin config set s compression enable=on'
  moves_no_further "--leave-behind compressed" -- server /data
  prepare_volume
  start "$IMAGE" -- server /data
  require_healthy
  refuses "does not support the call set-config-kv" client "$JOB"
}
! is_chosen sitespeed.io || check "sitespeed.io stops, and names compression" refuses_compression

# ---------------------------------------------------------------- what must never start wrongly

certificates() { # FOLDER OPTION_OF_OPENSSL...
  mkdir "$scratch/$1"
  quietly openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN=minio \
    -addext subjectAltName=DNS:files.example.org -keyout "$scratch/$1/private.key" -out "$scratch/$1/public.crt" "${@:2}"
}
certificates certs
certificates for-servers -addext extendedKeyUsage=serverAuth -addext basicConstraints=CA:false -subj /CN=files \
  -CA "$scratch/certs/public.crt" -CAkey "$scratch/certs/private.key"

SCHEME=https works "TLS by the usual directory" -v "$scratch/certs:/root/.minio/certs" -- server /data
SCHEME=https works "TLS by a flag before the command" -v "$scratch/certs:/certs" -- --certs-dir /certs server /data
SCHEME=https works "TLS by the configuration's directory" -v "$scratch/for-servers:/config" -- server -C /config /data
SCHEME=https works "TLS with four drives" -v "$scratch/for-servers:/root/.minio/certs" -- server '/data/{1...4}'
VOLUME=/mnt/data works "MINIO_VOLUMES beside a directory" -e MINIO_VOLUMES=/mnt/data -- server /data
VOLUME=/bitnami/minio/data SCHEME=https FOR_MINIO="server /bitnami/minio/data -S /opt/bitnami/minio/certs" \
  works "TLS of Bitnami" -v "$scratch/certs:/opt/bitnami/minio/certs" --
VOLUME=/srv FOR_MINIO="server /srv/minio" stops "A volume that no command names" "server /srv/minio" --

is_refused_at_once() { prepare_volume && is_refused "$@"; }
never_starts() { ! is_chosen "$1" || check "$1 is refused" is_refused_at_once "${@:2}"; } # NAME WORDS OPTION... -- COMMAND...
never_starts "A list of machines" --join -- server http://minio/data http://minio-2/data
never_starts "Bitnami's TLS without files" /certs -e MINIO_SCHEME=https --
never_starts "Bitnami's distributed mode" --join -e MINIO_DISTRIBUTED_MODE_ENABLED=yes --
OWNER=1000 never_starts "An unreadable directory of certificates" "cannot read" --tmpfs /certs:mode=700 -- server /data -S /certs
never_starts "SFTP" --sftp -- server /data --sftp address=:8022

refuses_another_directory() {
  runs_on_minio -- server /data
  is_refused '"server /data"' -- server /export
  is_refused '"server /data"' -- server '/data{1...4}'
}
! is_chosen "another directory" || check "A command for another directory is refused" refuses_another_directory

makes_a_bucket_after_the_import() {
  runs_on_minio -- server /data
  runs_on_kittenfs true -- server /data
  BUCKET=later runs_on_kittenfs true "${shell[@]}" -- -c 'mkdir /data/later && exec minio server /data'
}
! is_chosen mkdir || check "mkdir makes a bucket after the import, too" makes_a_bucket_after_the_import

finish
