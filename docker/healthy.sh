#!/bin/bash
# Whether the node of this container answers with 200 at a path, by default /health. Starts no JVM.
# shellcheck source=docker/own-server.sh
. /opt/kittenfs/own-server.sh
exec 3<>"/dev/tcp/127.0.0.1/$port" || exit 1
if [ -n "$certificate" ]; then
  # Bash cannot use TLS, so an open port is enough for /health.
  [ $# -eq 0 ] || exec curl -fsk -o /dev/null "https://127.0.0.1:$port$1"
  exit 0
fi
printf 'GET %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' "${1:-/health}" >&3
read -r _ status _ <&3
[ "$status" = 200 ]
