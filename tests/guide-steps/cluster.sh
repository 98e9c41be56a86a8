# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # guides.sh shares the variables

before_cluster() {
  machines=(10.0.0.{1,2,3})
  make_photos
}

serves_without_a_machine() {
  local status
  status=$(kittenfs status) && [[ $status = *"is down"* ]]
}

before_cluster_see_a_machine_fail() {
  await kittenfs status --check
  kill -KILL "${servers[2]}"
  unset 'servers[2]'
  await serves_without_a_machine
}

# The reader repeats "status --check" until it passes.
before_cluster_replace_a_machine() {
  rm -r 10.0.0.3
  machines=(10.0.0.3)
  # shellcheck disable=SC2317  # the page calls it
  kittenfs() { until command kittenfs "$@"; do sleep 2; done; }
}

before_cluster_grow_and_shrink() {
  unset -f kittenfs
  machines=(10.0.0.4)
  serve "kittenfs serve --join 10.0.0.1,10.0.0.2,10.0.0.3"
}

before_cluster_end() {
  kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg
  kittenfs cat kv:photos/another-cat.jpg | cmp - cat.jpg
}
