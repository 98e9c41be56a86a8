#!/usr/bin/env bash
# Uploads objects in parts of 20 MB, four at a time, to kittenfs serve with a heap of 256 MB. Prints how long their
# completion takes, and checks their content and SHA-256.
# usage: bench/parts.sh MACHINES [MB...]     (1 or 3 machines; by default 100 MB three times, then 10,000)
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
# shellcheck source=bench/servers.sh
. "$bench/servers.sh"
need curl openssl
JAVA_OPTS="@$root/scripts/java.options -Xmx256m" start_kittenfs "${1:?give the number of machines}"
shift
[ $# -gt 0 ] || set -- 100 100 100 10000
address=http://127.0.0.1:${kittenfs%% *}
head -c 20MB /dev/urandom >"$scratch/part"
etag=$(md5sum <"$scratch/part" | cut -c -32)

s3() { # QUERY CURL_ARGUMENT...
  curl -fsS --fail-early --aws-sigv4 aws:amz:us-east-1:s3 -u "$access_key:$secret" \
    -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "${@:2}" "$address/bench/large?$1"
}

sha256() { openssl dgst -sha256 -binary | base64; }

for megabytes in "$@"; do
  parts=$((megabytes / 20))
  id=$(s3 uploads= -X POST | sed -n 's|.*<UploadId>\(.*\)</UploadId>.*|\1|p')
  begin=$(now)
  s3 "partNumber=[1-$parts]&uploadId=$id" -T "$scratch/part" -Z --parallel-max 4 --no-progress-meter
  upload=$(since "$begin")
  list=$(seq -f "<Part><PartNumber>%g</PartNumber><ETag>$etag</ETag></Part>" "$parts")
  completion=$(s3 "uploadId=$id" -o "$scratch/answer" -w '%{time_total}' --data-binary @- \
    <<<"<CompleteMultipartUpload>$list</CompleteMultipartUpload>")
  sent=$(for _ in $(seq "$parts"); do cat "$scratch/part"; done | sha256)
  stored=$(curl -fsS -D "$scratch/head" -H "Authorization: Bearer $secret" "$address/kv/bench/large" | sha256)
  if [ "$sent" != "$stored" ] || ! grep -qF "$sent" "$scratch/head" || grep -q '<Error>' "$scratch/answer"; then
    echo "error: the object differs from its parts" >&2
    exit 1
  fi
  echo "$megabytes MB: upload $upload s, completion $completion s"
done
