# shellcheck shell=bash

# Both machines are this one, so only what rsync was given comes back.
rsync() {
  tar -cf moved.tar "${@:2:$#-2}"
  rm -r /var/lib/private/kittenfs /etc/default/kittenfs
  tar -xf moved.tar -C /
}

journalctl() { cat log; }

before_new_server() { take_the_tour; }

before_new_server_end() { anna_reads_the_recipe; }
