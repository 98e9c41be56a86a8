# shellcheck shell=bash
# What the steps of several pages share. Each other file here has what the reader of one page has or does between its
# code blocks, and the checks of the result: guides.sh calls before_PAGE, before_PAGE_HEADING and before_PAGE_end.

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

# Prints the first block of a page that has this language, without its indentation.
block_in() { # PAGE LANGUAGE
  sed 's/^ *//' "$ROOT/docs/$1.md" |
    awk -v first="\`\`\`$2" '$0 == "```" && inside == 1 { inside = 2 } inside == 1; $0 == first && !inside { inside = 1 }'
}

# There is no systemd here, so this starts the server as the unit does. docker/tests/systemd.sh runs the real service.
control_service() { # ARGUMENT OF systemctl...
  local settings
  [ "$1" != daemon-reload ] || return 0
  [ "${*: -1}" = kittenfs ]
  [ ! -e /run/service-runs ] || stop_servers
  rm -f /run/service-runs
  case $1 in stop | disable) return ;; esac
  touch /run/service-runs
  mkdir -p /var/lib/private/kittenfs
  ln -sfn private/kittenfs /var/lib/kittenfs
  mapfile -t settings </etc/default/kittenfs
  settings+=("$(sed -n 's/^Environment=KITTEN_/KITTEN_/p' "$ROOT/docs/systemd/kittenfs.service")")
  serve "${settings[*]@Q} kittenfs serve /var/lib/kittenfs $(sed -n 's/^SERVE_OPTIONS=//p' /etc/default/kittenfs)"
}

systemctl() { control_service "$@"; }

write_settings() { block_in install 'ini /etc/default/kittenfs' >/etc/default/kittenfs; }

write_config() { block_in install ini >~/.config/kittenfs/config; }

# What the reader has after install.md.
install_service() {
  write_settings
  write_config
  control_service start kittenfs
}

# What the reader has after tour.md.
take_the_tour() {
  install_service
  mkdir recipes
  echo "Flour, milk, eggs" >recipes/pancakes.txt
  echo Tomatoes >recipes/soup.txt
  kittenfs bucket create family --versions --keep-versions 30d
  kittenfs cp recipes kv:family/recipes
  kittenfs token create laptop --bucket family
  kittenfs user add anna --bucket family --rights read <<<annas-password
}

anna_reads_the_recipe() { # [PASSWORD]
  curl -u "anna:${1:-annas-password}" localhost:3000/kv/family/recipes/pancakes.txt | grep -x "Flour, milk, eggs"
}

# The S3 server of backup.md, whose certificate KittenFS and restic then trust.
start_backup_target() {
  mkdir target-certs
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=s3.example.net -addext subjectAltName=DNS:s3.example.net \
    -keyout target-certs/private.key -out target-certs/public.crt
  export AWS_CA_BUNDLE=$PWD/target-certs/public.crt SSL_CERT_FILE=$PWD/target-certs/public.crt
  echo 10.0.0.2 s3.example.net >>/etc/hosts
  MINIO_ROOT_USER=YOUR_KEY MINIO_ROOT_PASSWORD=YOUR_SECRET_KEY MINIO_BROWSER=off \
    minio server --address 10.0.0.2:443 --certs-dir target-certs target-data &
  await curl --cacert "$SSL_CERT_FILE" https://s3.example.net/minio/health/cluster
}

write_backup_settings() { block_in backup ini >>/etc/default/kittenfs; }

write_backup_config() { block_in backup ini | grep -v ^KITTEN_BACKUP_TO= >>~/.config/kittenfs/config; }

has_backup() { [[ $(kittenfs status) == *"The last complete backup"* ]]; }
