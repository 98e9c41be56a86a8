# shellcheck shell=bash

mount_empty_disk() { mkdir -p "$1" && command mount -t tmpfs -o size=2G none "$1"; }

before_disks() {
  mount_empty_disk /var/lib/private/kittenfs
  take_the_tour
  grep ^SERVE_OPTIONS= "$ROOT/docs/disks.md" >>/etc/default/kittenfs
  # shellcheck disable=SC2317  # the page calls it
  mount() { mount_empty_disk "$1"; }
}

# A fourth disk lets three copies stay.
before_disks_remove_a_disk() {
  await kittenfs status --check
  await has_three_disks
  mount_empty_disk /var/lib/private/kittenfs-4
  sed -i '/^SERVE_OPTIONS=/s|$| /var/lib/private/kittenfs-4|' /etc/default/kittenfs
  systemctl restart kittenfs
  await kittenfs status --check
}

has_three_disks() { [ "$(kittenfs cluster ls | grep -cE '^ *[0-9]+ ')" -eq 3 ]; }

before_disks_end() {
  has_three_disks
  anna_reads_the_recipe
}
