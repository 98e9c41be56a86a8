# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and guides.sh use the variables

before_recipes() { serve "kittenfs serve"; }

before_recipes_a_cache_for_compilers() {
  nginx
  echo '<body><script src="/sum.js"></script>' | kittenfs cp - kv:site/index.html
  echo 'document.body.append("sum " + (1 + 2))' | kittenfs cp - kv:site/sum.js
  expect "sum 3" "chromium --headless --no-sandbox --disable-background-networking --disable-component-update --dump-dom http://www.example.org/"
  expect Kittens "curl -L www.example.org/about"
  expect Lost "command curl --path-as-is www.example.org/about/%252e%252e/%252e%252e/release"
  expect 400 "curl --path-as-is www.example.org/../release"
  expect 403 "curl -X DELETE www.example.org/sum.js"
}
