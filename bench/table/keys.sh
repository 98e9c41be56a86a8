# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # shared with the other files of table.sh
# Values of 100 bytes under /kv, beside nginx and webdis.

store() { # PORT PATHS FILE [CURL_ARGUMENT...]
  sed "s|.*|url = \"$scheme://127.0.0.1:$1&\"|" "$2" |
    curl -fsS --fail-early --retry 9 -X PUT -H 'Content-Type: application/octet-stream' --data-binary "@$3" "${@:4}" -K - >/dev/null
}

# Readers need all keys, and random writes may have missed some.
store_keys() {
  local port
  head -c 100 /dev/urandom >"$scratch/100"
  for port in "${kittenfs%% *}" ${OTHER:+"${other%% *}"}; do
    store "$port" "$scratch/keys" "$scratch/100" -H "Authorization: Bearer $secret" -Z --no-progress-meter
  done
}

small_values() { # CASE
  each_build run "$1-put" 32 kv-put.lua "$scratch/keys"
  seconds=2 run "$1-put" webdis 32 kv-put.lua "$scratch/sets"
  store_keys
  each_build run "$1-get" 32 kv-get.lua "$scratch/keys"
  seconds=2 run "$1-get" nginx 32 kv-get.lua "$scratch/files"
}

keys() {
  need wrk nginx webdis redis-server
  start_nginx
  start_webdis
  head -c 100 /dev/urandom >"$scratch/100"
  seq -f /files/%g 2000 >"$scratch/files"
  seq -f /SET/%g 2000 >"$scratch/sets"
  store "$nginx" "$scratch/files" "$scratch/100"
  for round in $(seq "$rounds"); do
    [ "$round" = 1 ] || kill "$kittenfs_pid" ${OTHER:+"$other_pid"}
    start_builds 1
    seconds=5 small_values cold
  done
  seconds=$warm small_values warming
  for round in $(seq "$rounds"); do small_values warm; done
  note_memory load-1-http
  heading "requests a second"
  peers=(nginx)
  row "GET, the first five seconds" cold-get
  row "GET" warm-get
  peers=(webdis)
  row "durable PUT, the first five seconds" cold-put
  row "durable PUT" warm-put
}
