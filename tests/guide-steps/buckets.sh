# shellcheck shell=bash

before_buckets() { make_photos && serve "kittenfs serve --plain-http"; }

before_buckets_delete_a_bucket() {
  kittenfs cat kv:pictures/cat.jpg | cmp - cat.jpg
  kittenfs bucket info pictures | grep '^quota *50 GB'
}

before_buckets_end() { [[ $(kittenfs bucket ls) != *pictures* ]]; }
