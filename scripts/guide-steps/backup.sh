# shellcheck shell=bash

before_backup() {
  mkdir -p /mnt/backup
  serve_photos --plain-http
}

before_backup_run_it_every_night() { touch /mnt/backup/kittenfs/2020-01-0{1..8}.tar; }

before_backup_end() {
  cmp unpacked/photos/cat.jpg cat.jpg
  local kept=(/mnt/backup/kittenfs/2*.tar)
  [ ${#kept[@]} -eq 7 ]
  [ "${kept[0]##*/}" = 2020-01-03.tar ]
  [ -s "${kept[6]}" ]
}
