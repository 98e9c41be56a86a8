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

before_minio_copy_from_a_running_minio() {
  kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg
  stop_servers
  unset KITTEN_URL KITTEN_TOKEN
  start_minio old-data
  mc version enable source/photos
  mc mb --with-lock source/locked
  mc mb source/site
  for key in locked/cat.jpg site/public/cat.jpg site/{private,replaced,deleted}.jpg; do mc cp cat.jpg "source/$key"; done
  mc legalhold set source/locked/cat.jpg
  mc anonymous set download source/site/public
}

before_minio_switch_to_the_copy() {
  echo other | mc pipe source/site/replaced.jpg
  mc rm source/site/deleted.jpg
}

before_minio_end() {
  mc cat new/photos/cat.jpg | cmp - cat.jpg
  expect 'is enabled' 'mc version info new/photos'
  expect ON 'mc legalhold info new/locked/cat.jpg'
  expect 200 'curl localhost:9000/site/public/cat.jpg'
  expect 403 'curl localhost:9000/site/private.jpg'
  expect other 'mc cat new/site/replaced.jpg'
  [ -z "$(mc diff old new)" ]
}
