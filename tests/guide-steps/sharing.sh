# shellcheck shell=bash

before_sharing() { serve_photos --plain-http; }

before_sharing_withdraw_a_link() { python3 -m zipfile -l photos.zip | grep cat.jpg; }

before_sharing_end() {
  cmp cat.jpg photos/cat.jpg
  expect 401 "curl localhost:3000/kv/photos/cat.jpg"
}
