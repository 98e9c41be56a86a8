# shellcheck shell=bash

before_backup() {
  mkdir -p /mnt/backup
  take_the_tour
}

before_backup_run_it_every_night() { touch /mnt/backup/kittenfs/2020-01-0{1..8}-033001.tar; }

before_backup_end() {
  diff -r unpacked/family/recipes recipes
  ./backup.sh
  local kept=(/mnt/backup/kittenfs/2*.tar)
  [ ${#kept[@]} -eq 7 ]
  [ "${kept[0]##*/}" = 2020-01-04-033001.tar ]
  [ -s "${kept[6]}" ]
  echo '"cluster":"of another store"' >/mnt/backup/kittenfs/store-id
  if ./backup.sh; then return 1; fi
  [ -e "${kept[0]}" ]
}
