# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # shared with the other files of table.sh
# Three machines with TLS, beside etcd.

replicated_puts() { # CASE CONNECTIONS
  each_build run "$1" "$2" kv-put.lua "$scratch/keys"
  run "$1" etcd "$2" etcd.lua put
}

# A single client gets another address in each round, since one of them is the leader's.
rotate() {
  local name
  for name in "${builds[@]}" etcd; do printf -v "$name" '%s %s' "${!name#* }" "${!name%% *}"; done
}

start_machines() {
  peers=(etcd)
  need wrk etcd
  end_nodes
  start_etcd
  start_builds 3
}

new_copies() {
  use_tls
  for round in $(seq "$rounds"); do
    start_machines
    seconds=10 replicated_puts first 33
  done
  for round in $(seq "$rounds"); do rotate && replicated_puts alone-cold 1; done
  heading "three machines with TLS, requests a second"
  row "PUT, the first ten seconds" first
  row "PUT by one client, after ten seconds" alone-cold
}

copies() {
  local total=${LOAD_SECONDS:-240}
  use_tls
  start_machines
  seconds=$((total / 4)) each_build run warming 33 kv-put.lua "$scratch/keys"
  for round in $(seq "$rounds"); do replicated_puts second 33; done
  seconds=$((total * 3 / 4)) each_build run warming 33 kv-put.lua "$scratch/keys"
  for round in $(seq "$rounds"); do
    replicated_puts later 33
    rotate && replicated_puts alone 1
  done
  store_keys
  seconds=$warm each_build run warming 33 kv-get.lua "$scratch/keys"
  for round in $(seq "$rounds"); do
    each_build run reads 33 kv-get.lua "$scratch/keys"
    run reads etcd 33 etcd.lua range
  done
  note_memory load-3-https
  heading "three machines with TLS, requests a second"
  row "PUT, after $((total / 4)) seconds" second
  row "PUT, after $total seconds" later
  row "PUT by one client, after $total seconds" alone
  row "linearizable GET" reads
}
