# shellcheck shell=bash

before_monitoring() { cp "$ROOT/docs/monitoring/alerts.yaml" . && serve_photos; }

has_a_problem() { ! kittenfs status --check; }

before_monitoring_a_check_for_cron() {
  [ -z "$(kittenfs status --check)" ]
  kittenfs bucket set photos --quota 320kB
  await has_a_problem
}

# From here on, the store requires tokens, so that the log can name one.
before_monitoring_access_log() {
  stop_servers
  rm -r kittenfs-data
  export KITTEN_PLAIN_HTTP=true
  serve "kittenfs serve"
  kittenfs cp photos kv:photos
  stop_servers
  # The server writes the line a moment after its answer.
  # shellcheck disable=SC2317  # the page calls it
  jq() { await grep -q DELETE access.log && command jq "$@"; }
}

before_monitoring_end() { promtool check config prometheus.yml; }
