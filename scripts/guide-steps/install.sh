# shellcheck shell=bash
# There is no systemd here, so systemctl starts the server as the unit does. docker/tests/systemd.sh runs the real service.

restart_service() {
  [ ! -e service-started ] || stop_servers
  touch service-started
  serve "$(xargs </etc/default/kittenfs) kittenfs serve /var/lib/kittenfs"
}

systemctl() { restart_service; }

# Prints a block of install.md.
install_block() { # FIRST_LINE
  awk -v first="\`\`\`$1" 'inside && $0 == "```" { exit } inside; $0 == first { inside = 1 }' "$ROOT/docs/install.md"
}

write_config() { install_block ini >~/.config/kittenfs/config; }

# What the reader has after install.md, for the guides that follow it.
install_service() {
  install_block 'ini /etc/default/kittenfs' >/etc/default/kittenfs
  write_config
  restart_service
}

before_install_open_the_console() {
  expect 401 'curl localhost:3000/kv/'
  expect 200 'curl localhost:3000/ui'
}

before_install_check_that_it_works() { write_config; }

before_install_change_a_setting_or_the_admin_s_password() {
  [ -s /var/lib/kittenfs/cluster-secret ]
  sed -i s/choose-a-password/another-password/ /etc/default/kittenfs ~/.config/kittenfs/config
}

before_install_without_the_service() {
  kittenfs status --check
  expect 401 'curl -u admin:choose-a-password localhost:3000/kv/'
  stop_servers
}

before_install_end() {
  write_config
  kittenfs status --check
  [ -d kittenfs-data ]
}
