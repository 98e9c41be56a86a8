# shellcheck shell=bash

# The store is younger than an hour.
kittenfs() { command kittenfs "${@/an hour ago/${before_the_damage:-}}"; }

before_recovery() {
  start_backup_target
  take_the_tour
  write_backup_settings
  write_backup_config
  systemctl restart kittenfs
  await has_backup
  echo Oops | kittenfs cp - kv:family/recipes/pancakes.txt
}

before_recovery_a_folder_as_it_was() {
  anna_reads_the_recipe
  kittenfs undo kv:family/recipes/pancakes.txt
  expect Oops 'kittenfs cat kv:family/recipes/pancakes.txt'
  kittenfs undo kv:family/recipes/pancakes.txt
  before_the_damage=$(date -u +%FT%T.%3NZ)
  kittenfs rm --yes kv:family/recipes/
}

before_recovery_from_a_backup() {
  anna_reads_the_recipe
  kittenfs rm --forever --yes kv:family/recipes/
}

before_recovery_the_server_is_gone() {
  anna_reads_the_recipe
  echo Oops | kittenfs cp - kv:family/recipes/pancakes.txt
  kittenfs restore --from s3:https://s3.example.net/acme/kittenfs kv:family/recipes/
  anna_reads_the_recipe
  systemctl stop kittenfs
  rm -r /var/lib/private/kittenfs /var/lib/kittenfs-id
}

before_recovery_i_lost_my_token() {
  anna_reads_the_recipe
  await kittenfs status --check
}
