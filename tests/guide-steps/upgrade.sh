# shellcheck shell=bash
# One release stands for both the old and the new one.

before_upgrade() {
  mkdir -p /mnt/backup/kittenfs
  take_the_tour
}

before_upgrade_end() {
  diff -r newer-recipes recipes
  grep -F '(new)' log
  anna_reads_the_recipe
}
