# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and guides.sh use the variables

start_minio() {
  MINIO_ROOT_USER=admin MINIO_ROOT_PASSWORD=a-password MINIO_BROWSER=off minio server --address 10.0.0.1:80 "$1" &
  minio_pid=$!
  await curl minio.example.org/minio/health/cluster
  mc mb source/photos
  mc cp cat.jpg source/photos
}

before_minio() {
  make_photos
  export MC_HOST_source=http://admin:a-password@minio.example.org
  start_minio data
  kill "$minio_pid"
  wait "$minio_pid" || true
}

before_minio_end() {
  kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg
}
