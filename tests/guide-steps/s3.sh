# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and guides.sh use the variables

before_s3() { make_photos; }

before_s3_end() { kittenfs cat kv:photos/cat.jpg | cmp - cat.jpg; }
