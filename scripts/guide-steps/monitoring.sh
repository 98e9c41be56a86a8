# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and test-guides.sh use the variables

before_monitoring() { cp "$ROOT/docs/monitoring/alerts.yaml" . && serve "kittenfs serve"; }

before_monitoring_end() { promtool check config prometheus.yml; }
