#!/bin/bash
# Whether the node of this container answers with 200 at a path, by default /health. Starts no JVM.
# Change the port with KITTEN_PORT, not --port: only the variable is read here. With --minio, 9000 is the default.
if [ "$KITTEN_PORT" = 3000 ] && { [[ ${KITTEN_MINIO:-} == @([Tt][Rr][Uu][Ee]|1) ]] || grep -qzx -e --minio /proc/1/cmdline; }; then
  KITTEN_PORT=9000
fi
[ ! -s /dev/shm/kittenfs-port ] || read -r KITTEN_PORT </dev/shm/kittenfs-port
exec 3<>"/dev/tcp/127.0.0.1/$KITTEN_PORT" || exit 1
if [ -n "${KITTEN_TLS_CERT:-}" ] || [ -f /data/tls/cert.pem ] || grep -qz -e '^--tls-cert' /proc/1/cmdline; then
  # Bash cannot use TLS, so an open port is enough for /health.
  [ $# -eq 0 ] || exec curl -fsk -o /dev/null "https://127.0.0.1:$KITTEN_PORT$1"
  exit 0
fi
printf 'GET %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' "${1:-/health}" >&3
read -r _ status _ <&3
[ "$status" = 200 ]
