# shellcheck shell=bash

# rclone fails if AWS_CA_BUNDLE is set, and finds the certificate in SSL_CERT_FILE.
rclone() { env -u AWS_CA_BUNDLE rclone "$@"; }

before_move_out() {
  start_backup_target
  install_service
  make_photos
  kittenfs cp photos kv:photos
  kittenfs bucket set photos --versions
  echo old | kittenfs cp - kv:photos/note.txt
  echo gone | kittenfs cp - kv:photos/gone.txt
}

before_move_out_switch_and_compare() {
  curl -u admin:choose-a-password -X PUT -d new -H 'Content-Type: text/plain' -H 'Content-Language: de' \
    -H 'Kitten-Metadata: owner=ann' -H 'Kitten-Tags: color=red' localhost:3000/kv/photos/note.txt
  kittenfs rm kv:photos/gone.txt
}

before_move_out_end() {
  rclone cat new:photos/cat.jpg | cmp - cat.jpg
  if kittenfs diff kv:photos/ s3:https://s3.example.net/photos >lines; then return 1; fi
  cat lines
  grep '^note.txt .*: old version only in kv:photos/' lines
  grep '^gone.txt: delete marker only in kv:photos/' lines
  grep '^note.txt: tag color is "red" in kv:photos/, but not set' lines
  [ "$(grep -c 'content-\|meta-owner' lines)" = 0 ]
}
