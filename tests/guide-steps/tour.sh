# shellcheck shell=bash

before_tour() { install_service; }

# The reader types Anna's password.
before_tour_add_a_user() { exec <<<annas-password; }

before_tour_share_a_link() {
  local anna='curl -u anna:annas-password'
  expect Tomatoes "$anna localhost:3000/kv/family/recipes/soup.txt"
  expect 403 "$anna -T recipes/soup.txt localhost:3000/kv/family/soup.txt"
  expect 201 "$anna -T recipes/soup.txt localhost:3000/kv/anna/soup.txt"
}
