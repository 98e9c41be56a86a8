#!/bin/sh
# Runs the node or the command of this image. Java replaces the shell, so that it receives SIGTERM and closes the store.
# A command that begins with "serve" names its own directory.
[ "${1:-} ${3:-}" != "serve serve" ] || shift 2
case "${KITTEN_PORT:-} ${KITTEN_MINIO:-} $* " in
  "3000 true serve "* | "3000 "*" --minio "*) export KITTEN_PORT=9000 ;;
esac
# Without a secret, anyone in the container's network has full access. With one, replicated groups need certificates or
# an explicit KITTEN_INSECURE=true, because the secret does not protect them.
secret=${KITTEN_CLUSTER_SECRET_FILE:-}
case "${KITTEN_JOIN:-} $*" in
  *,*" serve "* | *" serve "*--join*,*) secret=$secret${KITTEN_CLUSTER_SECRET:-} ;;
esac
case "${KITTEN_PLAIN_HTTP:-} $* " in
  [Tt][Rr][Uu][Ee]" serve "* | *" --minio "* | *" --plain-http "*) secret=generated ;;
esac
case "$secret $*" in
  " "*--cluster-secret-file*) ;;
  " "*) export KITTEN_INSECURE="${KITTEN_INSECURE:-true}" ;;
esac
# Java ignores an archive that does not match it or its options.
# shellcheck disable=SC2086
exec java -XX:+ExitOnOutOfMemoryError -XX:SharedArchiveFile=/opt/kittenfs/node.jsa -Xshare:auto \
  ${JAVA_OPTS:-} -jar /opt/kittenfs/node.jar "$@"
