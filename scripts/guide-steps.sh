# shellcheck shell=bash
# shellcheck disable=SC2034  # the pages and test-guides.sh use the variables
# What a reader has or does between the code blocks of a guide, and the checks of the result. test-guides.sh calls
# before_PAGE, before_PAGE_HEADING and before_PAGE_end.

sudo() { if [ "$1" = -u ]; then runuser -u "$2" -- "${@:3}"; else "$@"; fi; }
python3() { /usr/bin/python3 "$@"; }
terraform() { tofu "$@"; }
pg_dump() { seq 200000; }

make_photos() { mkdir photos && head -c 300000 /dev/urandom | tee cat.jpg >photos/cat.jpg; }

serve_photos() { # FLAG...
  make_photos
  serve "kittenfs serve $*"
  kittenfs cp photos kv:photos
}

before_README() { ln -s "$ROOT/kittenfs" .; }
before_versions() { serve "kittenfs serve"; }
before_lock() { make_photos && export RESTIC_PASSWORD=a-password && serve "kittenfs serve --plain-http"; }
# shellcheck source=/dev/null
as_admin() (. ~/.config/kittenfs/config && command curl -sS -H "Authorization: Bearer ${stolen:-$KITTEN_TOKEN}" "$KITTEN_URL$1" "${@:2}")
before_lock_an_attack() { kittenfs bucket set backups --quota $(($(as_admin /kv:buckets/backups | jq .usage.bytes) * 10 / 9)); }

# The thief also writes into the past, removes the markers, weakens locks, and fills the bucket with locked junk.
before_lock_recover() (
  stolen=$(kittenfs token create accomplice --rights admin | grep -om 1 'kfs_[A-Za-z0-9_-]*')
  as_admin '/kv:versions?prefix=backups/' | jq -r '.versions[] | select(.value) | "\(.key) \(.version)"' | while read -r key id; do
    above=$(printf %016x $((16#$id + 1)))
    as_admin "/kv:versions/$key?version=$above" -X PUT -d junk | grep 'is locked'
    as_admin "/kv:versions/$key?version=$above&kind=marker" -X PUT -d '' | grep 'is locked'
    as_admin "/kv:versions/backups/index/$above?version=$above" -X PUT -d junk -f
  done
  mc rm -r --force --versions kittenfs/backups || true
  as_admin '/kv/backups/config?ttl=40d' -X PATCH
  echo junk >junk
  mc cp --retention-mode governance --retention-duration 1d junk kittenfs/backups/config
  kittenfs bucket set backups --lock none
  head -c 1000 /dev/urandom >junk
  for n in $(seq 100); do mc cp --retention-mode compliance --retention-duration 399d junk "kittenfs/backups/data/$n" || break; done
  [ "$n" -gt 1 ] && [ "$n" -lt 100 ] || exit 1
  kittenfs token rm accomplice
)
before_lock_lock_an_existing_bucket() { cmp restored/photos/cat.jpg cat.jpg && restic --no-cache check --read-data; }
before_recipes() { serve "kittenfs serve"; }
before_recipes_a_cache_for_compilers() {
  nginx
  echo '<body><script src="/sum.js"></script>' | kittenfs cp - kv:site/index.html
  echo 'document.body.append("sum " + (1 + 2))' | kittenfs cp - kv:site/sum.js
  expect "sum 3" "chromium --headless --no-sandbox --disable-background-networking --disable-component-update --dump-dom http://www.example.org/"
  expect Kittens "curl -L www.example.org/about"
  expect Lost "command curl --path-as-is www.example.org/about/%252e%252e/%252e%252e/release"
  expect 400 "curl --path-as-is www.example.org/../release"
  expect 403 "curl -X DELETE www.example.org/sum.js"
}
before_s3() { make_photos && export RESTIC_PASSWORD=a-password; }
before_s3_end() { kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg; }
before_sdks() { ln -s "$ROOT/node_modules" . && serve "kittenfs serve --plain-http"; }
before_monitoring() { cp "$ROOT/docs/monitoring/alerts.yaml" . && serve "kittenfs serve"; }
before_monitoring_end() { promtool check config prometheus.yml; }

before_api() {
  serve_photos
  echo a | tee job | curl -T - localhost:3000/kv/mood
  curl -T job localhost:3000/kv/photos/cat.jpg
}

before_backup() { serve_photos --plain-http; }
before_backup_restore() { kittenfs rm kv:photos/cat.jpg; }
before_backup_end() { kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg; }

back_up_and_stop() { # FLAG...
  serve_photos "$@"
  kittenfs backup monday.tar
  kittenfs backup --since monday.tar tuesday.tar
  stop_servers
}

before_recovery_a_store_without_tokens() {
  back_up_and_stop
  rm -r kittenfs-data
}

before_recovery_a_store_with_tokens() {
  kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg
  stop_servers
  rm -r kittenfs-data photos ./*.tar
  back_up_and_stop --plain-http
  cp kittenfs-data/cluster-secret .
  rm -r kittenfs-data
}
# With the token of the lost server.
before_recovery_end() { env -u KITTEN_TOKEN kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg; }

before_security_a_token_that_cannot_destroy() {
  local thief
  echo good | tee good | curl -u ":$KITTEN_TOKEN" -T - localhost:3000/kv/backups/old
  curl -u ":$KITTEN_TOKEN" -T good localhost:3000/kv/photos/cat.jpg
  thief=$(curl -u ":$KITTEN_TOKEN" -d '{"name": "job", "rights": ["safe_write"]}' localhost:3000/tokens | grep -o 'kfs_[^"]*')
  theft=$(date -u +%FT%T.%3NZ)
  curl -u ":$thief" -X PUT -d bad 'localhost:3000/kv/backups/{old,new,hidden}'
  curl -u ":$thief" -X DELETE localhost:3000/kv/backups/hidden
}
before_security_end() { kittenfs cat kv:backups/old | cmp - good && ! kittenfs stat kv:backups/new; }

before_changes() {
  machines=(10.0.0.2)
  serve "kittenfs serve"
  token=$(sed -n 's/^KITTEN_TOKEN=//p' ~/.config/kittenfs/config)
  rm ~/.config/kittenfs/config
  cp 10.0.0.2/kittenfs-data/tls/ca.pem offsite.pem
  machines=(.)
  serve_photos
  mkdir -p /mnt/usb
  node -e 'http.createServer((request, response) => request.on("end", () => response.end()).pipe(process.stdout)).listen(8080)' >posted &
}
before_changes_end() {
  cmp cat.jpg /mnt/usb/photos/cat.jpg
  curl --cacert offsite.pem -u ":$token" https://10.0.0.2:3000/kv/photos/cat.jpg | cmp - cat.jpg
  await test -s inbox.cursor
  curl -T cat.jpg localhost:3000/kv/inbox/new
  await grep -q inbox/new posted
}

before_minio() {
  make_photos
  MINIO_ROOT_USER=admin MINIO_ROOT_PASSWORD=a-password MINIO_BROWSER=off minio server --address 10.0.0.1:80 old-data &
  await curl minio.example.org/minio/health/cluster
  export MC_HOST_source=http://admin:a-password@minio.example.org
  mc mb source/photos
  mc cp cat.jpg source/photos
}
before_minio_end() { mc cat new/photos/cat.jpg | cmp - cat.jpg; }

before_disks() { for n in 1 2; do mkdir -p /mnt/disk$n && mount -t tmpfs -o size=${n}G none /mnt/disk$n; done; }
before_disks_remove_a_disk() { make_photos && kittenfs cp photos kv:photos; }
before_disks_end() { kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg; }

before_cluster() { machines=(10.0.0.{1,2,3}); }
before_cluster_grow_and_shrink() {
  make_photos
  kittenfs cp photos kv:photos
  machines=(10.0.0.4)
  serve "kittenfs serve --join 10.0.0.1,10.0.0.2,10.0.0.3"
}
before_cluster_end() { kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg; }

# ---------------------------------------------------------------- applications

before_provisioning() {
  printf 'provider_installation {\n  filesystem_mirror { path = "%s" }\n}\n' "$PWD/mirror" >~/.tofurc
  mkdir -p mirror/registry.opentofu.org/hashicorp
  cp -rs "$(dirname "$(type -P tofu)")/../plugins/registry.terraform.io/hashicorp/aws" mirror/registry.opentofu.org/hashicorp
  export TF_CLI_CONFIG_FILE=~/.tofurc ANSIBLE_GATHERING=explicit LC_ALL=C.UTF-8
  serve "kittenfs serve --plain-http"
}
before_provisioning_ansible() { expect "no bucket logs" "! kittenfs bucket info logs 2>&1"; }
before_provisioning_end() { expect changed=0 "ansible-playbook bucket.yaml"; }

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

# ---------------------------------------------------------------- a domain, with Pebble in place of Let's Encrypt

ACME=https://localhost:14000/dir

before_domain() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=localhost \
    -addext subjectAltName=DNS:localhost -keyout pebble.key -out pebble.pem
  echo '{"pebble": {"listenAddress": "127.0.0.1:14000", "managementListenAddress": "127.0.0.1:15000",
    "certificate": "pebble.pem", "privateKey": "pebble.key", "httpPort": 80, "tlsPort": 443}}' >pebble.json
  PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 pebble -config pebble.json >pebble.log &
  await curl --cacert pebble.pem -o root.pem https://localhost:15000/roots/0
  export CURL_CA_BUNDLE=~/root.pem AWS_CA_BUNDLE=~/root.pem REQUESTS_CA_BUNDLE=~/pebble.pem
  keytool -importcert -noprompt -file root.pem -keystore trusted -storepass trusted
  JAVA_OPTS+=" -Djavax.net.ssl.trustStore=$HOME/trusted -Djavax.net.ssl.trustStorePassword=trusted"
  rm -rf /etc/letsencrypt/*
  printf '%s\n' "server = $ACME" {agree-tos,register-unsafely-without-email,non-interactive}' = true' >/etc/letsencrypt/cli.ini
  head -c 20M /dev/urandom >large
}

systemctl() {
  [ "$*" = "restart caddy" ]
  printf '{\nacme_ca %s\nacme_ca_root pebble.pem\n}\nimport /etc/caddy/Caddyfile\n' $ACME >Caddyfile
  caddy run &
  caddy=$!
}

# A multipart upload with a key that proxies like to change, and a write as the console sends it.
check_address() ( # URL
  await curl "$1/health"
  # shellcheck source=/dev/null
  . ~/.config/kittenfs/config
  eval "$(kittenfs token create check --for aws)"
  aws --endpoint-url "$1" s3 cp --quiet large 's3://notes/a b+%2F//c'
  curl -u ":$KITTEN_TOKEN" "$1/kv/notes/a%20b+%252F//c" | cmp - large
  curl -u ":$KITTEN_TOKEN" -H "Origin: $1" -X DELETE "$1/kv/notes/a%20b+%252F//c"
)

has_latest_certificate() { # PORT
  openssl s_client -connect "files.example.org:$1" | openssl x509 | cmp - /etc/letsencrypt/live/files.example.org/cert.pem
}

check_renewal() { # PORT
  certbot renew --force-renewal --no-random-sleep-on-renew
  await has_latest_certificate "$1"
}

traefik() {
  echo $BASHPID >traefik.pid
  LEGO_CA_CERTIFICATES=pebble.pem exec "$(type -P traefik)" "$@" --certificatesresolvers.acme.acme.caserver=$ACME \
    --global.checknewversion=false --global.sendanonymoususage=false
}

before_domain_traefik() {
  check_address https://files.example.org
  kill "$caddy"
  wait "$caddy"
}

before_domain_nginx() {
  check_address https://files.example.org
  kill "$(cat traefik.pid)"
  await test ! -d "/proc/$(cat traefik.pid)"
  nginx
}

before_domain_check() {
  check_renewal 443
  check_address https://files.example.org
}

before_domain_without_a_proxy() {
  nginx -s stop
  stop_servers
  rm -r kittenfs-data ~/.config/kittenfs/config /etc/letsencrypt/{live,archive,renewal}
}

before_domain_end() {
  check_renewal 3000
  check_address https://files.example.org:3000
  kittenfs status --check
}
