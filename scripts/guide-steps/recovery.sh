# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and test-guides.sh use the variables

back_up_and_stop() { # FLAG...
  serve_photos "$@"
  kittenfs backup monday.tar
  kittenfs backup --since monday.tar tuesday.tar
  stop_servers
}

before_recovery_a_store_without_tokens() {
  back_up_and_stop
  rm -r kittenfs-data
}

before_recovery_a_store_with_tokens() {
  kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg
  stop_servers
  rm -r kittenfs-data photos ./*.tar
  back_up_and_stop --plain-http
  cp kittenfs-data/cluster-secret .
  rm -r kittenfs-data
}

# With the token of the lost server.
before_recovery_end() { env -u KITTEN_TOKEN kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg; }
