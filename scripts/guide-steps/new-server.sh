# shellcheck shell=bash

# Both machines are this one.
rsync() { cp -a "$2" "${3#*:}"; }

before_new_server() {
  mkdir -p /mnt/data
  serve_photos --host 10.0.0.1
  stop_servers
}

# Only the token and the old ca.pem stay with the client.
before_new_server_start_the_new_server() { rm -r kittenfs-data/{master,worker,cluster-secret}; }

before_new_server_point_your_programs_at_it() { sed -i s/10.0.0.1/10.0.0.2/ ~/.config/kittenfs/config; }

before_new_server_end() { kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg; }
