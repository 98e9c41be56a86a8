# shellcheck shell=bash

# The reader types a password when asked.
kittenfs() {
  case "$1 ${2-}" in
    "user add") command kittenfs "$@" <<<first-password ;;
    "user passwd") command kittenfs "$@" <<<second-password ;;
    *) command kittenfs "$@" ;;
  esac
}

before_users() {
  serve "kittenfs serve --plain-http"
  kittenfs bucket create family
  kittenfs user add bob --bucket bob
}

before_users_change_a_user_s_rights() { curl -u ann:first-password -X PUT -d text localhost:3000/kv/ann/diary; }

before_users_groups() {
  expect 200 "curl -u ann:second-password localhost:3000/kv/ann/diary"
  expect 403 "curl -u bob:first-password -X PUT -d text localhost:3000/kv/family/plan"
}

before_users_disable_or_delete_a_user() {
  curl -u bob:first-password -X PUT -d text localhost:3000/kv/family/plan
  expect 200 "curl -u ann:second-password localhost:3000/kv/family/plan"
}

before_users_end() {
  expect 401 "curl -u ann:second-password localhost:3000/kv/ann/diary"
  kittenfs stat kv:ann/diary
}
