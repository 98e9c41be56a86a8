#!/usr/bin/env bash
# Compares a worker and its master with other programs that do the same work, in turn, over loopback, and prints
# tables: nginx, which serves, stores and proxies, webdis with redis, and etcd with one member. All acknowledge a write
# when it is on disk, except nginx, which does not wait for the disk.
# usage: bench/peers.sh     (with the jars built; nothing else should run on the machine)
# ROUNDS (5), SECONDS_EACH (5) and REST (1) are as in run.sh; CONNECTIONS is 32. Before measuring, each kind of work in Java
# runs for WARM (40) seconds, after which no figure rises any further. The others hold 2,000 keys; for KEYS and KEPT, see
# lib.sh.
# Needs wrk, nginx, webdis, redis-server and etcd.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
rounds=${ROUNDS:-5}
seconds=${SECONDS_EACH:-5}
rest=${REST:-1}
connections=${CONNECTIONS:-32}
warm=${WARM:-40}
keys=2000
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
need_jars "$worker_jar" "$master_jar"
need wrk curl nginx webdis redis-server etcd "$java"
cd "$bench" # the Lua files load each other from here

start_nginx() {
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
  client_max_body_size 0;
  client_body_temp_path $scratch/nginx/bodies;
  upstream worker { server 127.0.0.1:$worker; keepalive 128; keepalive_requests 100000000; }
  server {
    listen 127.0.0.1:$nginx;
    location /files/ { root $scratch/nginx; dav_methods PUT; create_full_put_path on; }
    location /kv/ {
      proxy_pass http://worker;
      proxy_http_version 1.1;
      proxy_set_header Connection "";
      proxy_set_header Host \$http_host;
    }
  }
}
END
  start_peer nginx "http://127.0.0.1:$nginx/" nginx -p "$scratch/nginx" -c "$scratch/nginx/nginx.conf"
}

start_webdis() {
  local redis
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

start_etcd() {
  local peer
  peer=$(free_port)
  start_peer etcd "http://127.0.0.1:$etcd/health" etcd --data-dir "$scratch/etcd" --logger zap --log-level error \
    --listen-client-urls "http://127.0.0.1:$etcd" --advertise-client-urls "http://127.0.0.1:$etcd" \
    --listen-peer-urls "http://127.0.0.1:$peer" --initial-advertise-peer-urls "http://127.0.0.1:$peer" \
    --initial-cluster "default=http://127.0.0.1:$peer"
}

paths() { # FORMAT: of the keys
  seq -f "$1" "$keys"
}

fill() { # PORT PATHS
  sed "s|.*|url = \"http://127.0.0.1:$1&\"|" "$scratch/$2" |
    curl -fs -X PUT --data-binary "$(printf '%100s' '')" -K - >/dev/null
}

run() { # CASE PORT SCRIPT PATHS [ARGUMENT]
  local line
  case $round-$1 in 0-nginx-* | 0-webdis-* | 0-etcd-* | 0-proxy-*) local seconds=1 ;; esac
  sleep "$rest"
  line=$(measured "$1" -t2 -c"$connections" -d"${seconds}s" -s "$3" "http://127.0.0.1:$2" -- "$4")
  [ "$round" -eq 0 ] || echo "$line" >>"$scratch/result.$1"
}

small_values() {
  run nginx-get "$nginx" kv-get.lua "$scratch/files"
  run webdis-get "$webdis" kv-get.lua "$scratch/redis-get"
  run etcd-get "$etcd" etcd.lua range
  run bare-get "$bare" kv-get.lua "$scratch/bare-get"
  run own-get "$worker" kv-get.lua "$scratch/get"
  run kv-get "$worker" kv-get.lua "$scratch/kv"
  run proxy-get "$nginx" kv-get.lua "$scratch/kv"
  run master-get "$master" kv-get.lua "$scratch/kv"
  run webdis-put "$webdis" kv-put.lua "$scratch/redis-put"
  run etcd-put "$etcd" etcd.lua put
  run own-put "$worker" kv-put.lua "$scratch/kv-put"
  run proxy-put "$nginx" kv-put.lua "$scratch/kv-put"
  run master-put "$master" kv-put.lua "$scratch/kv-put"
}

large_values() {
  local to="http://127.0.0.1"
  transfer nginx-large-put -T "$scratch/100MB" "$to:$nginx/files/large"
  SYNCED=$scratch/nginx/files/large transfer nginx-put-synced -T "$scratch/100MB" "$to:$nginx/files/large"
  transfer own-large-put -T "$scratch/100MB" "$to:$worker/kv/large"
  transfer master-large-put -T "$scratch/100MB" "$to:$master/kv/large"
  transfer nginx-large-get "$to:$nginx/files/large"
  transfer own-large-get "$to:$worker/kv/large"
  transfer master-large-get "$to:$master/kv/large"
}

say "starting everything"
master=$(free_port)
start_node "$master_jar" "$master" master
start_worker_of "$master" worker
worker=$port
until curl -fs "http://127.0.0.1:$master/kv/?limit=1" >/dev/null; do sleep 0.1; done
nginx=$(free_port)
start_nginx
webdis=$(free_port)
start_webdis
etcd=$(free_port)
start_etcd
bare=$(free_port)
start_peer bare "http://127.0.0.1:$bare/kv/few/1" "$java" "@$root/scripts/java.options" -cp "$worker_jar" \
  "$bench/BareGet.java" "$bare" "$scratch/bare" "$keys"
paths /files/few/%g >"$scratch/files"
paths /GET/few%%2F%g.txt >"$scratch/redis-get"
paths /SET/few%%2F%g >"$scratch/redis-put"
paths /get/few/%g >"$scratch/get"
paths /put/few/%g >"$scratch/put"
paths /kv/few/%g >"$scratch/bare-get"
hold_keys "$worker"
some_keys get | sed 's|^|/kv/|' >"$scratch/kv"
some_keys put | sed 's|^|/kv/|' >"$scratch/kv-put"
fill "$nginx" files
fill "$webdis" redis-put
fill "$worker" put
head -c 100000000 /dev/urandom >"$scratch/100MB"

say "the first seconds"
round=1
run cold-get "$worker" kv-get.lua "$scratch/kv"
run cold-master-get "$master" kv-get.lua "$scratch/kv"
run cold-put "$worker" kv-put.lua "$scratch/kv-put"

say "warming up"
round=0
seconds=$warm small_values
for round in $(seq 0 "$rounds"); do
  say "round $round of $rounds"
  small_values
  large_values
done
curl -fsS "http://127.0.0.1:$master/kv/large" | cmp - "$scratch/100MB"

row() { # TITLE CASE PEER CASE_OF_PEER...
  local line
  line="| $1 | $(summary "$2" 1 1 %.0f) | $(summary "$2" 3 1000 %.1f) |"
  shift
  local ours=$1
  shift
  while [ $# -gt 0 ]; do
    line="$line $(ratio "$ours" "$2") of $1 ($(median "$2" 1 1 %.0f), p99 $(median "$2" 3 1000 %.1f)) ·"
    shift 2
  done
  echo "${line% ·} |"
}
cold() { # TITLE CASE
  echo "| $1 | $(median "$2" 1 1 %.0f) | $(median "$2" 3 1000 %.1f) | |"
}
large() { # TITLE CASE PEER CASE_OF_PEER...
  echo "| $1 | $(summary "$2" 1 1 %.0f) | $(ratio "$2" "$4") of $3 ($(median "$4" 1 1 %.0f)) |"
}
{
  echo
  circumstances
  echo "- $rounds rounds of $seconds s a case, in turn, after $warm s of each work in Java and one round more; $connections connections; median (least–most)"
  echo "- nginx $(nginx -v 2>&1 | sed 's|.*/||'), webdis before redis $(redis-server --version | sed 's/.*v=\([^ ]*\).*/\1/') with appendfsync always," \
    "etcd $(etcd --version | sed -n 's/etcd Version: //p') with one member by its HTTP gateway"
  echo
  echo "| values of 100 bytes | requests/s | p99 ms | ratio |"
  echo "|---|---|---|---|"
  row "GET of a worker's own key" own-get "a bare Jetty handler that gets from LevelDB" bare-get \
    "nginx serving the file" nginx-get "webdis \`.txt\`" webdis-get "etcd" etcd-get
  row "GET \`/kv\` at the owner" kv-get "nginx serving the file" nginx-get
  row "GET \`/kv\` through the master" master-get "nginx \`proxy_pass\` to the same worker" proxy-get
  row "durable PUT \`/kv\` at the owner" own-put "webdis" webdis-put "etcd" etcd-put
  row "durable PUT \`/kv\` through the master" master-put "nginx \`proxy_pass\` to the same worker" proxy-put
  cold "GET \`/kv\` at the owner, the first $seconds s after a start" cold-get
  cold "the same through the master" cold-master-get
  cold "durable PUT, its first $seconds s" cold-put
  echo
  echo "| one value of 100 MB | MB/s | ratio |"
  echo "|---|---|---|"
  large "PUT \`/kv\` at the owner, hashed and synced" own-large-put "nginx, which does neither" nginx-large-put
  large "the same" own-large-put "nginx and a sync of the file" nginx-put-synced
  large "GET \`/kv\` at the owner" own-large-get "nginx, by sendfile" nginx-large-get
  large "PUT through the master" master-large-put "the same at the owner" own-large-put
  large "GET through the master" master-large-get "the same at the owner" own-large-get
} | report "Beside others"
