# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and guides.sh use the variables

before_README() { ln -s "$ROOT/kittenfs" .; }

before_README_a_master_and_workers() { stop_servers; }
