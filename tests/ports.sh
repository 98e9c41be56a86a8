# shellcheck shell=bash
# Sourced by scripts.sh and docker/test.sh, after lib.sh: reserves ports, so that several runs can share a machine.
# They are below those of the Java tests (LeasedPorts.java) and those that systems use for outgoing connections.

# lease_ports COUNT: reserves COUNT ports in a row, at most 150, until give_back_ports, and prints the first. A symbolic
# link names the process that has a block of ports: links are created atomically on every system.
lease_ports() {
  local base lease offset
  while :; do
    base=$((10000 + RANDOM % 66 * 150))
    lease=$(lease_of "$base")
    # Its process ended without giving it back.
    [ ! -L "$lease" ] || kill -0 "$(readlink "$lease")" 2>/dev/null || rm -f "$lease"
    ln -sn $$ "$lease" 2>/dev/null || continue
    offset=0
    while [ "$offset" -lt "$1" ] && ! port_in_use $((base + offset)); do offset=$((offset + 1)); done
    [ "$offset" -lt "$1" ] || break
    rm -f "$lease"
  done
  printf '%s' "$base"
}

give_back_ports() { # BASE: may be empty
  [ -z "$1" ] || rm -f "$(lease_of "$1")"
}

lease_of() { printf '%s/kittenfs-test-ports-%s' "${TMPDIR:-/tmp}" "$1"; } # BASE
