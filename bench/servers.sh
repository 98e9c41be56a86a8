# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # used by the scripts, and set by lib.sh
# Starts the programs that are compared, on loopback. Each function sets the variable with the name of its program to
# its port, or ports.
access_key=GK000000000000000000000001 # Garage takes keys only in this form
secret=$(od -An -N32 -tx1 /dev/urandom | tr -d ' \n')

scheme=http

# Lets the programs that start from now on use TLS, all with one certificate.
use_tls() {
  scheme=https tls=$scratch/tls
  mkdir -p "$tls"
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=bench -days 90 \
    -addext subjectAltName=IP:127.0.0.1,DNS:localhost -keyout "$tls/private.key" -out "$tls/public.crt" 2>/dev/null
  export CURL_CA_BUNDLE=$tls/public.crt RCLONE_CA_CERT=$tls/public.crt
}

# KITTENFS may name another command, such as that of an earlier commit. For a restart of one machine, set
# kittenfs_data and kittenfs_port before its first start. Here and for MinIO, disks is the number of directories.
start_kittenfs() { # MACHINES [FLAG...]
  local port list="" data begun directories protection=(--plain-http)
  [ $scheme = http ] || protection=(--tls-cert "$tls/public.crt" --tls-key "$tls/private.key" --tls-ca "$tls/public.crt")
  begun=$(now)
  kittenfs=""
  data=${kittenfs_data:-$(mktemp -d "$scratch/kittenfs.XXXX")}
  for _ in $(seq "$1"); do
    port=${kittenfs_port:-$(free_port)}
    kittenfs+="${kittenfs:+ }$port"
    [ "$1" = 1 ] || list+="${list:+,}127.0.0.1:$port"
  done
  for port in $kittenfs; do
    : >"$data/$port.log"
    mapfile -t directories < <(seq -f "$data/$port-%g" 2 "${disks:-1}")
    KITTEN_CLUSTER_SECRET=$secret KITTEN_ROOT_USER=$access_key KITTEN_ROOT_PASSWORD=$secret \
      "${KITTENFS:-$root/kittenfs}" serve "$data/$port" "${directories[@]}" --port "$port" ${list:+--join "$list"} "${protection[@]}" "${@:2}" \
      >"$data/$port.log" 2>&1 &
    pids="$pids $!"
  done
  for port in $kittenfs; do
    timeout 120 sh -c "until grep -q 'is ready' '$data/$port.log'; do sleep 0.05; done" || { cat "$data"/*.log >&2; exit 1; }
  done
  since "$begun" >>"$scratch/result.${case_prefix:-}start-$1-$scheme"
  kittenfs_pid=$!
  note_memory "${case_prefix:-}rest-$1-$scheme"
}

note_memory() { # CASE
  awk '/^VmRSS/ { print $2 / 1024 }' "/proc/$kittenfs_pid/status" >>"$scratch/result.$1"
}

start_nginx() {
  nginx=$(free_port)
  mkdir -p "$scratch/nginx/files"
  cat >"$scratch/nginx/nginx.conf" <<END
daemon off;
worker_processes auto;
user $(id -un) $(id -gn);
pid $scratch/nginx/pid;
error_log stderr error;
events { worker_connections 1024; }
http {
  access_log off;
  sendfile on;
  keepalive_requests 100000000;
  client_body_temp_path $scratch/nginx/bodies;
  server {
    listen 127.0.0.1:$nginx;
    location /files/ { root $scratch/nginx; dav_methods PUT; create_full_put_path on; }
  }
}
END
  start_peer nginx "http://127.0.0.1:$nginx/" nginx -p "$scratch/nginx" -c "$scratch/nginx/nginx.conf"
}

start_webdis() {
  local redis
  webdis=$(free_port)
  redis=$(free_port)
  mkdir "$scratch/redis"
  redis-server --port "$redis" --bind 127.0.0.1 --dir "$scratch/redis" --appendonly yes --appendfsync always \
    --save "" >"$scratch/redis.log" 2>&1 &
  pids="$pids $!"
  cat >"$scratch/webdis.json" <<END
{ "redis_host": "127.0.0.1", "redis_port": $redis, "http_host": "127.0.0.1", "http_port": $webdis,
  "threads": 2, "pool_size": 20, "daemonize": false, "database": 0, "verbosity": 0, "logfile": "$scratch/webdis.txt" }
END
  start_peer webdis "http://127.0.0.1:$webdis/PING" webdis "$scratch/webdis.json"
}

start_minio() {
  minio=$(free_port)
  # MINIO_CI_CD lets it use several directories on the system's disk.
  start_peer minio "$scheme://127.0.0.1:$minio/minio/health/ready" env MINIO_ROOT_USER=$access_key \
    MINIO_ROOT_PASSWORD="$secret" MINIO_UPDATE=off MINIO_BROWSER=off MINIO_CALLHOME_ENABLE=off HOME="$scratch" \
    ${disks:+MINIO_CI_CD=on} minio server "$scratch/minio-$scheme${disks:+-{1...$disks\}}" --certs-dir "${tls:-$scratch/none}" \
    --address "127.0.0.1:$minio"
  minio_pid=$!
}

start_seaweedfs() {
  local part ports=()
  seaweedfs=$(free_port)
  mkdir "$scratch/seaweedfs"
  for part in master volume filer; do ports+=("-$part.port=$(free_port)" "-$part.port.grpc=$(free_port)"); done
  cat >"$scratch/s3.json" <<END
{"identities": [{"name": "a", "credentials": [{"accessKey": "$access_key", "secretKey": "$secret"}],
  "actions": ["Admin", "Read", "Write", "List"]}]}
END
  start_peer seaweedfs "http://127.0.0.1:$seaweedfs/" weed server -dir="$scratch/seaweedfs" -ip=127.0.0.1 \
    -ip.bind=127.0.0.1 -master.telemetry=false "${ports[@]}" -volume.max=30 -master.volumeSizeLimitMB=2000 \
    -volume.preStopSeconds=0 -s3 -s3.port="$seaweedfs" -s3.port.grpc="$(free_port)" -s3.port.iceberg=0 \
    -s3.config="$scratch/s3.json"
}

start_garage() {
  garage=$(free_port)
  export GARAGE_CONFIG_FILE=$scratch/garage.toml
  cat >"$GARAGE_CONFIG_FILE" <<END
metadata_dir = "$scratch/garage/meta"
data_dir = "$scratch/garage/data"
replication_factor = 1
rpc_bind_addr = "127.0.0.1:$(free_port)"
rpc_secret = "$secret"
[s3_api]
s3_region = "us-east-1"
api_bind_addr = "127.0.0.1:$garage"
END
  start_peer garage "http://127.0.0.1:$garage/" garage server
  [ ! -e "$scratch/garage/setup.log" ] || return 0 # after a restart
  {
    garage layout assign -z here -c 10G "$(garage node id -q | cut -c -16)"
    garage layout apply --version 1
    garage key import --yes "$access_key" "$secret"
    garage key allow --create-bucket "$access_key"
  } >"$scratch/garage/setup.log" 2>&1
}

# Three members.
start_etcd() {
  local number cluster="" port peer=() data protection=()
  [ $scheme = http ] || protection=(--{,peer-}cert-file="$tls/public.crt" --{,peer-}key-file="$tls/private.key" --peer-trusted-ca-file="$tls/public.crt")
  etcd=""
  data=$(mktemp -d "$scratch/etcd.XXXX")
  for number in 0 1 2; do
    peer[number]=$scheme://127.0.0.1:$(free_port)
    cluster+="${cluster:+,}e$number=${peer[number]}"
  done
  for number in 0 1 2; do
    port=$(free_port)
    etcd+="${etcd:+ }$port"
    etcd --name "e$number" --data-dir "$data/$number" --logger zap --log-level error \
      --listen-client-urls "$scheme://127.0.0.1:$port" --advertise-client-urls "$scheme://127.0.0.1:$port" \
      --listen-peer-urls "${peer[number]}" --initial-advertise-peer-urls "${peer[number]}" \
      --initial-cluster "$cluster" "${protection[@]}" >"$data/$number.log" 2>&1 &
    pids="$pids $!"
  done
  for port in $etcd; do
    curl -fs --retry 60 --retry-delay 1 --retry-connrefused "$scheme://127.0.0.1:$port/health" >/dev/null
  done
}

# Signs the requests on standard input; see Presign.java.
presign() { "$java" -cp "$root/app/target/kittenfs.jar" "$bench/Presign.java" $access_key "$secret"; }
