# shellcheck shell=bash

# A thief uses the token "job", which the page has just printed.
before_security_after_a_theft() {
  local thief
  thief=$(grep -o 'kfs_[A-Za-z0-9_-]*' /run/output | tail -n 1)
  echo good >good
  kittenfs cp good kv:backups/old
  curl -u ":$thief" -X PUT -d bad 'localhost:3000/kv/backups/{old,new}'
}

before_security_end() {
  kittenfs cat kv:backups/old | cmp - good
  if kittenfs stat kv:backups/new; then return 1; fi
  [[ $(kittenfs token ls) != *laptop* ]]
}
