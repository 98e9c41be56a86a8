# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and test-guides.sh use the variables

before_security_a_token_that_cannot_destroy() {
  local thief
  echo good | tee good | curl -u ":$KITTEN_TOKEN" -T - localhost:3000/kv/backups/old
  curl -u ":$KITTEN_TOKEN" -T good localhost:3000/kv/photos/cat.jpg
  thief=$(curl -u ":$KITTEN_TOKEN" -d '{"name": "job", "rights": ["safe_write"]}' localhost:3000/tokens | grep -o 'kfs_[^"]*')
  theft=$(date -u +%FT%T.%3NZ)
  curl -u ":$thief" -X PUT -d bad 'localhost:3000/kv/backups/{old,new,hidden}'
  curl -u ":$thief" -X DELETE localhost:3000/kv/backups/hidden
}

before_security_end() { kittenfs cat kv:backups/old | cmp - good && ! kittenfs stat kv:backups/new; }
