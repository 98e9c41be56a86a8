# shellcheck shell=bash

before_upgrade() {
  mkdir -p /mnt/backup/kittenfs
  serve_photos --plain-http
}

before_upgrade_end() { kittenfs restore --check /mnt/backup/kittenfs/before-upgrade.tar; }
