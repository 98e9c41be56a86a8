# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and guides.sh use the variables

before_move_in() {
  make_photos
  export MC_HOST_source=http://admin:a-password@minio.example.org
  MINIO_ROOT_USER=admin MINIO_ROOT_PASSWORD=a-password MINIO_BROWSER=off minio server --address 10.0.0.1:80 old-data &
  await curl minio.example.org/minio/health/cluster
  mc mb --with-lock source/locked
  mc mb source/photos source/site
  for key in locked/cat.jpg site/public/cat.jpg site/{private,replaced,deleted}.jpg; do mc cp cat.jpg "source/$key"; done
  mc legalhold set source/locked/cat.jpg
  mc anonymous set download source/site/public
  serve "MINIO_ROOT_USER=admin MINIO_ROOT_PASSWORD=a-password kittenfs serve --minio new-data"
  export KITTEN_URL=http://localhost:9000 KITTEN_TOKEN=admin:a-password
}

before_move_in_make_the_last_pass() {
  echo other | mc pipe source/site/replaced.jpg
  mc rm source/site/deleted.jpg
}

before_move_in_end() {
  export MC_HOST_new=http://admin:a-password@localhost:9000
  expect ON 'mc legalhold info new/locked/cat.jpg'
  expect 200 'curl localhost:9000/site/public/cat.jpg'
  expect 403 'curl localhost:9000/site/private.jpg'
  expect other 'kittenfs cat kv:site/replaced.jpg'
  [ -z "$(mc diff source new)" ]
}
