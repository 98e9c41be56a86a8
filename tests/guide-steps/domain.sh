# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and guides.sh use the variables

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
  ip address add 192.168.1.20/32 dev lo
  groupadd -f ssl-cert
  take_the_tour
}

systemctl() {
  if [ "$*" = "restart kittenfs" ]; then
    control_service "$@"
    return
  fi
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
  curl -u "$KITTEN_TOKEN" "$1/kv/notes/a%20b+%252F//c" | cmp - large
  curl -u "$KITTEN_TOKEN" -H "Origin: $1" -X DELETE "$1/kv/notes/a%20b+%252F//c"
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

before_domain_check() { check_address https://files.example.org; }

before_domain_traefik() {
  check_address http://192.168.1.20:3000
  kittenfs status --check
  kill "$caddy"
  wait "$caddy"
}

before_domain_nginx() {
  check_address https://files.example.org
  kill "$(cat traefik.pid)"
  await test ! -d "/proc/$(cat traefik.pid)"
  nginx
}

before_domain_below_a_path() {
  check_renewal 443
  check_address https://files.example.org
}

before_domain_without_a_proxy() {
  nginx -s stop
  write_settings
  sed -i 's|^KITTEN_URL=.*|KITTEN_URL=https://files.example.org:3000|' ~/.config/kittenfs/config
  rm -r /etc/letsencrypt/{live,archive,renewal}
}

before_domain_end() {
  check_renewal 3000
  check_address https://files.example.org:3000
  kittenfs status --check
}
