# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and test-guides.sh use the variables

before_cluster() { machines=(10.0.0.{1,2,3}); }

before_cluster_grow_and_shrink() {
  make_photos
  kittenfs cp photos kv:photos
  machines=(10.0.0.4)
  serve "kittenfs serve --join 10.0.0.1,10.0.0.2,10.0.0.3"
}

before_cluster_end() { kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg; }
