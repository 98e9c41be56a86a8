#!/usr/bin/env bash
# The services of the manual, installed by its commands from a clone, on a Debian that runs systemd.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=docker/test-lib.sh
. "${self%/*}/../test-lib.sh"
# shellcheck source=docker/debian-machine.sh
. "$ROOT/docker/debian-machine.sh"

remove_cluster() { remove_machine; }

# Runs a command that a page has in its text, or as a line of a block.
as_written() { # PAGE COMMAND
  grep -qF "\`$2\`" "$ROOT/docs/$1.md" || grep -qxF "$2" "$ROOT/docs/$1.md" || fail "$1.md lacks the command $2"
  quietly on_machine "$2"
}

has_photo() { on_machine "$1 | cmp - cat.jpg" >/dev/null 2>&1; } # COMMAND that prints it

has_logged() { [[ $(on_machine "journalctl -u $1") == *"$2"* ]]; } # UNIT TEXT

has_property() { [ "$(on_machine "systemctl show --value --property $2 $1")" = "$3" ]; } # UNIT NAME VALUE

boots() {
  git clone -q "$ROOT" "$machine_files"
  cp "$scratch/cat.jpg" "$machine_files"
  boot_machine sudo
}
set_up "the machine starts" boots

installs() {
  as_written install scripts/package.sh
  as_written install 'sudo apt-get install ./target/packages/kittenfs_*.deb'
  on_machine "echo '$(block_of install 'As a service' 'ini /etc/default/kittenfs')' >/etc/default/kittenfs"
  as_written install 'sudo systemctl enable --now kittenfs'
  await "the start" has_logged kittenfs 'KittenFS is ready'
  as_written install 'sudo journalctl -u kittenfs'
  on_machine "mkdir -p ~/.config/kittenfs
    echo '$(block_of install 'Set up the command' ini)' >~/.config/kittenfs/config"
  quietly on_machine 'kittenfs cp cat.jpg kv:cat.jpg'
  refuses 401 on_machine 'curl -fsS localhost:3000/kv/cat.jpg'
}
set_up "the package runs as a service, with its settings" installs

returns() {
  on_machine 'systemctl kill --signal KILL kittenfs'
  await "a restart" has_property kittenfs NRestarts 1
  await "the file after a kill" has_photo 'kittenfs cat kv:cat.jpg'
  quietly docker restart --time 0 "$machine"
  await "the file after a reboot" has_photo 'kittenfs cat kv:cat.jpg'
}
check "the service returns after a kill and after a reboot" returns

misses_its_disk() {
  on_machine 'systemctl stop kittenfs && mv /var/lib/private/kittenfs /var/lib/away && systemctl start kittenfs'
  await "the end of the service" has_property kittenfs ActiveState failed
  has_logged kittenfs 'Mount its disk'
  on_machine 'rmdir /var/lib/private/kittenfs && mv /var/lib/away /var/lib/private/kittenfs && systemctl start kittenfs'
  await "the file" has_photo 'kittenfs cat kv:cat.jpg'
}
check "the service does not start without its store" misses_its_disk

has_backup() { [[ $(on_machine 'kittenfs status' 2>&1) == *"The last complete backup"* ]]; }

backs_up() {
  on_machine "grep ^KITTEN_BACKUP_TO=/ docs/backup.md >>/etc/default/kittenfs
    echo KITTEN_BACKUP_PASSWORD=a-password | tee -a /etc/default/kittenfs >>~/.config/kittenfs/config
    systemctl restart kittenfs"
  await "the first backup" has_backup
  quietly on_machine 'kittenfs rm kv:cat.jpg && kittenfs restore --from /var/lib/private/kittenfs-backup kv:cat.jpg'
  has_photo 'kittenfs cat kv:cat.jpg'
}
check "the service backs up to its directory for backups" backs_up

mirrors() {
  on_machine 'install -m 600 ~/.config/kittenfs/config /etc/default/kittenfs-mirror
    cp /usr/share/doc/kittenfs/kittenfs-mirror.service /etc/systemd/system'
  as_written mirror 'sudo systemctl enable --now kittenfs-mirror'
  await "the first copy" has_photo 'cat /var/lib/kittenfs-mirror/cat.jpg'
  quietly on_machine 'kittenfs cp cat.jpg kv:later.jpg'
  await "the copy of a later file" has_photo 'cat /var/lib/kittenfs-mirror/later.jpg'
}
check "the mirror runs as a service" mirrors

stays_down() {
  on_machine 'echo KITTEN_MIN_FREE=plenty >>/etc/default/kittenfs && systemctl restart kittenfs'
  await "the end of the service" has_property kittenfs ActiveState failed
  has_property kittenfs ExecMainStatus 2
  has_logged kittenfs plenty
}
check "wrong settings stop the service, and its log names them" stays_down

spares_the_data() {
  local commands
  commands=$(block_of nodes 'With systemd' text)
  quietly on_machine 'dpkg -r kittenfs'
  has_property kittenfs-mirror ActiveState inactive
  refuses "Assertion failed" on_machine "$commands"
  [ -z "$(on_machine 'find /var/lib/private/kittenfs -user kittenfs')" ] || fail "the data has another owner"
}
set_up "separate nodes do not start on the data that the package has left" spares_the_data

runs_separate_nodes() {
  on_machine 'rm -r /var/lib/kittenfs /var/lib/private/kittenfs'
  quietly on_machine "$(block_of nodes 'With systemd' text | tail -n 1)"
  await "that it stores a file" on_machine 'curl -fs -o /dev/null -T cat.jpg localhost:3001/kv/cat.jpg'
  await "the file at the other worker" has_photo 'curl -fs localhost:3002/kv/cat.jpg'
  has_photo 'curl -fs localhost:3000/kv/cat.jpg'
}
check "without that data, a master and two workers run as services" runs_separate_nodes

finish
