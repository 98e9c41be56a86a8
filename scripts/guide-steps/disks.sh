# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and test-guides.sh use the variables

before_disks() { for n in 1 2; do mkdir -p /mnt/disk$n && mount -t tmpfs -o size=${n}G none /mnt/disk$n; done; }

before_disks_remove_a_disk() { make_photos && kittenfs cp photos kv:photos; }

before_disks_end() { kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg; }
