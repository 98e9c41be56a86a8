# shellcheck shell=bash

# Nobody types the password.
restic() { RESTIC_PASSWORD=choose-another-password command restic "$@"; }

before_backup() {
  start_backup_target
  take_the_tour
  write_backup_settings
}

before_backup_see_that_it_worked() { await has_backup; }

before_backup_get_one_file_back() {
  write_backup_config
  echo Oops | kittenfs cp - kv:family/recipes/soup.txt
}

before_backup_back_up_to_a_disk() {
  kittenfs cat kv:family/recipes/soup.txt | cmp - recipes/soup.txt
  diff -r unpacked/objects/family/recipes recipes
  sed -i '/^KITTEN_BACKUP_TO=/d; /^AWS_/d' /etc/default/kittenfs
  grep ^KITTEN_BACKUP_TO=/ "$ROOT/docs/backup.md" >>/etc/default/kittenfs
  systemctl restart kittenfs
  await has_backup
}
