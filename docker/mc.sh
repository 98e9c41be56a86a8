#!/bin/sh
# The command mc in the image: compose files for MinIO check its health with "mc ready local".
[ "$*" != "ready local" ] || exec /opt/kittenfs/healthy.sh /ready
echo "mc in this image knows only \"ready local\". Run MinIO's mc in a container of its own." >&2
exit 2
