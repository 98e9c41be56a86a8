# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and test-guides.sh use the variables

before_api() {
  serve_photos
  echo a | tee job | curl -T - localhost:3000/kv/mood
  curl -T job localhost:3000/kv/photos/cat.jpg
}
