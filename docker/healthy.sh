#!/bin/bash
# Whether the node of this container answers. Uses neither a JVM nor curl, which the image lacks.
# Change the port with KITTEN_PORT, not --port: only the variable is read here.
exec 3<>"/dev/tcp/127.0.0.1/$KITTEN_PORT" || exit 1
# Bash cannot use TLS, so an open port is enough.
[ -z "${KITTEN_TLS_CERT:-}" ] || exit 0
[ ! -f /data/tls/cert.pem ] || exit 0
printf 'GET /health HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' >&3
read -r _ status _ <&3
[ "$status" = 200 ]
