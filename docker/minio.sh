#!/bin/bash
# The command minio in the image of that name: runs KittenFS with the arguments of "minio server".
[ "${1:-}" != minio ] || shift
[ "${1:-}" = server ] || [ "${1:-}" = serve ] || exec /opt/kittenfs/node.sh "$@"
shift
flags=()
while [ $# -gt 0 ]; do
  case $1 in
    --address=*) set -- "" --address "${1#*=}" "${@:2}" ;;
    --address) MINIO_ADDRESS=${2:?--address needs a value} && shift ;;
    --quiet | --anonymous | --json) ;;
    *) flags+=("$1") ;;
  esac
  shift
done
if [ -n "${MINIO_ADDRESS:-}" ]; then
  host=${MINIO_ADDRESS%:*}
  export KITTEN_PORT=${MINIO_ADDRESS##*:} KITTEN_HOST=${host:-0.0.0.0}
fi
read -r -a volumes <<<"${MINIO_VOLUMES:-}"
for volume in "${volumes[@]}"; do [[ " ${flags[*]} " == *" $volume "* ]] || flags+=("$volume"); done
unset MINIO_ADDRESS MINIO_VOLUMES
# For the health check, which does not see the arguments.
echo "$KITTEN_PORT" >/dev/shm/kittenfs-port
exec /opt/kittenfs/node.sh serve "${flags[@]}"
