# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and test-guides.sh use the variables

before_minio() {
  make_photos
  MINIO_ROOT_USER=admin MINIO_ROOT_PASSWORD=a-password MINIO_BROWSER=off minio server --address 10.0.0.1:80 old-data &
  await curl minio.example.org/minio/health/cluster
  export MC_HOST_source=http://admin:a-password@minio.example.org
  mc mb source/photos
  mc cp cat.jpg source/photos
}

before_minio_end() { mc cat new/photos/cat.jpg | cmp - cat.jpg; }
