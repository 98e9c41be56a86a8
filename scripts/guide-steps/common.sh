# shellcheck shell=bash
# What the steps of several pages share. Each other file here has what the reader of one page has or does between its
# code blocks, and the checks of the result: test-guides.sh calls before_PAGE, before_PAGE_HEADING and before_PAGE_end.

sudo() { if [ "$1" = -u ]; then runuser -u "$2" -- "${@:3}"; else "$@"; fi; }

python3() { /usr/bin/python3 "$@"; }

terraform() { tofu "$@"; }

pg_dump() { seq 200000; }

make_photos() { mkdir photos && head -c 300000 /dev/urandom | tee cat.jpg >photos/cat.jpg; }

serve_photos() { # FLAG...
  make_photos
  serve "kittenfs serve $*"
  kittenfs cp photos kv:photos
}
