# shellcheck shell=bash

before_backup_rules() { serve_photos --plain-http; }

# These checks need root.
before_backup_rules_targets() {
  export KITTEN_BACKUP_PASSWORD=a-password
  # In the sandbox of the service, its directories are bind mounts below a tmpfs.
  mkdir /mnt/plain /mnt/private
  mount -t tmpfs none /mnt/private
  mkdir /mnt/private/disk
  mount --bind /mnt/plain /mnt/private/disk
  echo 'UUID=1 /mnt/private/disk ext4 nofail' >>/etc/fstab
  expect 'is not mounted' 'kittenfs backup --to /mnt/private/disk 2>&1 || true'

  # With sudo, the repository stays the server's.
  mount -t tmpfs -o uid=61234 disk /mnt/private/disk
  kittenfs backup --to /mnt/private/disk
  [ -z "$(find /mnt/private/disk ! -uid 61234)" ]
}

before_backup_rules_end() { kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg; }
