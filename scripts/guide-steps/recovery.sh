# shellcheck shell=bash

# The store is younger than an hour, and nobody types the password.
kittenfs() {
  case "$1 $2" in
    "user passwd" | "user add") command kittenfs "$@" <<<"a-password-to-$2" ;;
    *) command kittenfs "${@/an hour ago/${before_the_damage:-}}" ;;
  esac
}

before_recovery() {
  make_photos
  cp cat.jpg photos/dog.jpg
  serve "kittenfs serve --plain-http"
  kittenfs cp photos kv:photos
  kittenfs user add ann
  kittenfs token create laptop
  mkdir -p /mnt/backup/kittenfs
  kittenfs backup /mnt/backup/kittenfs/2027-03-01.tar
  kittenfs rm kv:photos/cat.jpg
}

has_the_photo() { kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg; }

before_recovery_a_folder_as_it_was() {
  has_the_photo
  before_the_damage=$(date -u +%FT%T.%3NZ)
  kittenfs rm --yes kv:photos/
}

before_recovery_from_a_backup() {
  has_the_photo
  kittenfs rm --forever --yes kv:photos/
}

before_recovery_the_server_is_gone() {
  has_the_photo
  stop_servers
  cp kittenfs-data/cluster-secret .
  rm -r kittenfs-data
  mv ~/.config/kittenfs/config lost-config
}

before_recovery_i_lost_my_token() { KITTEN_TOKEN=$(sed -n 's/^KITTEN_TOKEN=//p' lost-config) has_the_photo; }

before_recovery_end() { curl -u ann:a-password-to-passwd localhost:3000/kv/photos/cat.jpg | cmp - cat.jpg; }
