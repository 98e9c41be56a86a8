# shellcheck shell=bash

mount_empty_disk() { mkdir -p "$1" && mount -t tmpfs -o size=2G none "$1"; }

before_disks() {
  for disk in kittenfs-data /mnt/disk{2,3,4}; do mount_empty_disk "$disk"; done
  serve_photos
  stop_servers
}

before_disks_replace_a_disk() {
  stop_servers
  umount /mnt/disk2
  mount_empty_disk /mnt/disk2
}

# A fourth disk lets three copies stay.
before_disks_remove_a_disk() {
  serve "kittenfs serve kittenfs-data /mnt/disk2 /mnt/disk3 /mnt/disk4"
  await kittenfs status --check
}

before_disks_end() { kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg; }
