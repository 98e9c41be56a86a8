#!/usr/bin/env bash
# Publishes the Java libraries at Maven Central, whose API and token are in MAVEN_PUBLISHER and MAVEN_TOKEN.
# usage: central.sh check VERSION | validate VERSION BUNDLE | publish DEPLOYMENT
# check reads pom.xml. validate uploads the bundle, and prints its deployment; nothing if that version is published.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=scripts/lib.sh
. "${self%/*}/../scripts/lib.sh"

help_if_asked "$@"

check() { # VERSION
  local pom=$ROOT/pom.xml
  grep -qxF "  <version>$1</version>" "$pom" || fail "$1 is not the version in pom.xml"
  grep -q '^  <url>https://' "$pom" || fail "Maven Central needs the url of the project in pom.xml"
  grep -q '<developer>' "$pom" || fail "Maven Central needs a developer in pom.xml"
  [[ $(sed -n '/<scm>/,/<\/scm>/p' "$pom") = *'<url>https://'* ]] || fail "Maven Central needs the url of scm in pom.xml"
  ! grep -q '<connection>scm:git:file:' "$pom" || fail "the connection of scm in pom.xml must name the public repository"
}

request() { # METHOD PATH [OPTION OF CURL]...
  command curl -sS --fail-with-body -m 600 -X "$1" -H "Authorization: Bearer $MAVEN_TOKEN" "${@:3}" "$MAVEN_PUBLISHER/$2"
}

# Waits for up to an hour. A request that fails says nothing about the deployment, so it is repeated.
await() { # DEPLOYMENT STATE
  local status=""
  for _ in $(seq 120); do
    status=$(request POST "status?id=$1") || true
    case $(jq -r .deploymentState <<<"$status" 2>/dev/null) in
      "$2") return ;;
      FAILED) fail "Maven Central refused the deployment: $status" ;;
    esac
    sleep 30
  done
  fail "deployment $1 is still not $2: $status"
}

validate() { # VERSION BUNDLE
  local published deployment
  published=$(request GET "published?namespace=io.kittenfs&name=kittenfs&version=$1" | jq .published)
  [ "$published" != true ] || return 0
  deployment=$(request POST "upload?publishingType=USER_MANAGED" -F "bundle=@$2") || fail "the upload failed: $deployment"
  await "$deployment" VALIDATED
  say "$deployment"
}

publish() { # DEPLOYMENT
  # If only the answer was lost, the state shows it.
  request POST "deployment/$1" || true
  await "$1" PUBLISHED
}

case "${1:-} $#" in
  "check 2" | "validate 3" | "publish 2") "$@" ;;
  *) usage_error "give one of the three commands, with its arguments" ;;
esac
