# shellcheck shell=bash

before_access() {
  serve_photos --plain-http
  # shellcheck source=/dev/null
  . ~/.config/kittenfs/config
}

before_access_end() {
  cmp cat.jpg photos/cat.jpg
  KITTEN_TOKEN=shop:its-password kittenfs stat kv:photos/cat.jpg
}
