# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and guides.sh use the variables

before_sdks() { ln -s "$ROOT/node_modules" . && serve "kittenfs serve --plain-http"; }
