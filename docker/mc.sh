#!/bin/sh
# The command mc in an image without MinIO's: compose files for MinIO check its health with "mc ready local".
if [ "$*" = "ready local" ]; then
  # MinIO's mc waits, too. Health checks with few attempts rely on that.
  until /opt/kittenfs/healthy.sh /ready 2>/dev/null; do sleep 0.2; done
  exit 0
fi
echo "mc in this image knows only \"ready local\". Build the image with --build-arg KITTEN_MC_IMAGE=YOUR_IMAGE_OF_MINIO." >&2
exit 2
