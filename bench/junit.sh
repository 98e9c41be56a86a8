#!/usr/bin/env bash
# Measures how soon a test has its store, in turn with adobe/S3Mock.
# Run mvn install -DskipTests -pl junit -am first.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
mvn -q -B -f "$bench/junit/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath \
  -Dmdep.outputFile="$scratch/classpath" >&2
classpath=$scratch:$(cat "$scratch/classpath")
"${java}c" -proc:none -Xlint:-removal -d "$scratch" -cp "$classpath" "$bench/junit/FirstObject.java"
for _ in $(seq "${ROUNDS:-3}"); do
  for program in kittenfs s3mock; do
    "$java" -cp "$classpath" io.kittenfs.junit.FirstObject $program | sed -n 's/^RESULT //p' >>"$scratch/result.$program"
  done
done
printf '| ms: median (least–most) | first store | each further one | stop |\n|---|---|---|---|\n'
for program in KittenFS S3Mock; do
  printf '| %s |' $program
  for column in 1 2 3; do printf ' %s |' "$(summary "${program,,}" $column 1 %.0f)"; done
  echo
done
