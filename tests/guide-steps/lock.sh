# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and guides.sh use the variables

before_lock() { make_photos && export RESTIC_PASSWORD=a-password && serve "kittenfs serve --plain-http"; }

# shellcheck source=/dev/null
as_admin() (. ~/.config/kittenfs/config && command curl -sS -H "Authorization: Bearer ${stolen:-$KITTEN_TOKEN}" "$KITTEN_URL$1" "${@:2}")

before_lock_an_attack() { kittenfs bucket set backups --quota $(($(as_admin /kv:buckets/backups | jq .usage.bytes) * 10 / 9)); }

# The thief also writes into the past, removes the markers, weakens locks, and fills the bucket with locked junk.
before_lock_recover() (
  stolen=$(kittenfs token create accomplice --rights admin | grep -om 1 'kfs_[A-Za-z0-9_-]*')
  as_admin '/kv:versions?prefix=backups/' | jq -r '.versions[] | select(.value) | "\(.key) \(.version)"' | while read -r key id; do
    above=$(printf %016x $((16#$id + 1)))
    as_admin "/kv:versions/$key?version=$above" -X PUT -d junk | grep 'is locked'
    as_admin "/kv:versions/$key?version=$above&kind=marker" -X PUT -d '' | grep 'is locked'
    as_admin "/kv:versions/backups/index/$above?version=$above" -X PUT -d junk -f
  done
  mc rm -r --force --versions kittenfs/backups || true
  as_admin '/kv/backups/config?ttl=40d' -X PATCH
  echo junk >junk
  mc cp --retention-mode governance --retention-duration 1d junk kittenfs/backups/config
  kittenfs bucket set backups --lock none
  head -c 1000 /dev/urandom >junk
  for n in $(seq 100); do mc cp --retention-mode compliance --retention-duration 399d junk "kittenfs/backups/data/$n" || break; done
  [ "$n" -gt 1 ] && [ "$n" -lt 100 ] || exit 1
  kittenfs token rm accomplice
)

before_lock_lock_an_existing_bucket() {
  cmp restored/photos/cat.jpg cat.jpg
  restic --no-cache check --read-data
  kittenfs cp cat.jpg kv:archive/cat.jpg
}

before_lock_end() { kittenfs ls --versions kv:archive/ | grep locked; }
