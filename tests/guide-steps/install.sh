# shellcheck shell=bash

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
  systemctl stop kittenfs
}

before_install_end() {
  write_config
  kittenfs status --check
  [ -d kittenfs-data ]
}
