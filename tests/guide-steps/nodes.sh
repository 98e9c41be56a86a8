# shellcheck shell=bash

before_nodes_with_systemd() {
  [ -s ~/.kittenfs/logs/master-3000.log ]
  if curl localhost:3000/health; then fail "the master still runs"; fi
}
