# shellcheck shell=bash

before_api() {
  serve_photos
  echo a >job
}

before_api_end() { curl localhost:3000/kv/copy.jpg | cmp - photos/cat.jpg; }
