# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and guides.sh use the variables

# The extension that conda-forge builds has no signature of DuckDB.
duckdb() { command duckdb -unsigned -cmd 'SET autoinstall_known_extensions = false' "$@"; }

hadoop() { [ "$1" = fs ] && java -cp ".:$(cat "$ROOT/target/hadoop.classpath")" org.apache.hadoop.fs.FsShell "${@:2}"; }

before_applications() {
  make_photos
  echo 'resource "terraform_data" "kitten" {}' >resource.tf
  echo "<configuration/>" >core-site.xml
  serve "kittenfs serve --plain-http --strict-buckets"
}

# Uploads as Mastodon does, through the SDK for Ruby, in one piece and in parts.
before_applications_kopia() {
  head -c 20M /dev/urandom >video
  # shellcheck disable=SC2016 # for the other shell
  xargs -a .env.production sh -c 'env "$@" /usr/bin/ruby -r aws-sdk-s3 -e "$0"' '
    bucket = Aws::S3::Resource.new(endpoint: ENV["S3_ENDPOINT"], force_path_style: true, region: "us-east-1").bucket(ENV["S3_BUCKET"])
    %w[cat.jpg video].each { bucket.object("media/#{_1}").upload_file(_1, multipart_threshold: 15 << 20, cache_control: "public") }'
  curl 'localhost:3000/apps/media/{cat.jpg,video}' | cmp - <(cat cat.jpg video)
  kittenfs public kv:apps/ --off
}

before_applications_pgbackrest() {
  local programs=(/usr/lib/postgresql/*/bin)
  umount mounted
  kittenfs cat kv:apps/state | grep terraform_data
  kittenfs cat kv:apps/{cat,copy}.jpg | cmp - <(cat cat.jpg cat.jpg)
  stop_servers
  serve "kittenfs serve --host files.example.org"
  install -m 644 kittenfs-data/tls/ca.pem /etc/kittenfs-ca.pem
  PGDATA=/run/postgresql/data
  export PGBACKREST_LOCK_PATH=/run/postgresql
  install -d -o postgres /run/postgresql
  sudo -u postgres "${programs[0]}/initdb" --no-sync "$PGDATA"
  printf '%s\n' 'archive_mode = on' "archive_command = 'pgbackrest --stanza=main archive-push %p'" >>"$PGDATA/postgresql.conf"
  sudo -u postgres "${programs[0]}/pg_ctl" -D "$PGDATA" start
}

before_applications_end() {
  sudo -u postgres pgbackrest --stanza=main --pg1-path=/run/postgresql/restored restore
  cmp "$PGDATA/PG_VERSION" /run/postgresql/restored/PG_VERSION
}
