#!/bin/bash
# The command kittenfs in the image. Without KITTEN_URL, it uses the node of this container, with the secret of its store.
if [ -z "${KITTEN_URL:-}" ] && [ ! -f "${HOME:-}/.config/kittenfs/config" ] && [[ ${1:-} != @(serve|master|worker) ]]; then
  # shellcheck source=docker/own-server.sh
  . /opt/kittenfs/own-server.sh
  export KITTEN_URL=http${certificate:+s}://localhost:$port KITTEN_TLS_CA=$certificate
  # The node holds the lock of its directory, and the secret lies beside that directory.
  while read -r lock; do
    secret=${KITTEN_CLUSTER_SECRET_FILE:-${lock%/*/LOCK}/cluster-secret}
    [ -n "${KITTEN_TOKEN:-}" ] || [ ! -r "$secret" ] || KITTEN_TOKEN=$(sed '1s/^\xef\xbb\xbf//; s/\r$//' "$secret")
  done < <(find /proc/[0-9]*/fd -lname '*/LOCK' -printf '%l\n' 2>/dev/null)
  export KITTEN_TOKEN=${KITTEN_TOKEN:-${KITTEN_CLUSTER_SECRET:-}}
fi
exec /opt/kittenfs/node.sh "$@"
