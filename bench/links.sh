#!/usr/bin/env bash
# Reads a large value at one machine and at three together, each behind a link of 200 Mbit/s, with TLS.
# usage: bench/links.sh [COPIES]     (3 by default; with 1, two machines read from their caches)
# The machines are network namespaces, so this needs Linux, root, ip and tc.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$bench/.." && pwd -P)
[ $$ -eq 1 ] || exec unshare --net --mount --pid --fork --kill-child --mount-proc "$0" "$@"
# shellcheck source=bench/lib.sh
. "$bench/lib.sh"
export KITTEN_CLUSTER_SECRET=the-secret-of-three-test-machines
bytes=50000000

mount -t tmpfs none /run
ip link add switch up type bridge
ip address add 10.99.0.100/24 dev switch
for n in 1 2 3; do
  ip netns add "host$n"
  ip link add "cable$n" up master switch type veth peer name eth0 netns "host$n"
  ip -n "host$n" address add "10.99.0.$n/24" dev eth0
  for device in eth0 lo; do ip -n "host$n" link set $device up; done
  tc -n "host$n" qdisc add dev eth0 root tbf rate 200mbit burst 256kb latency 50ms
  KITTEN_REPLICAS=${1:-3} ip netns exec "host$n" "${KITTENFS:-$root/kittenfs}" serve "$scratch/$n" \
    --join 10.99.0.1,10.99.0.2,10.99.0.3 >"$scratch/$n.log" 2>&1 &
  pids="$pids $!"
done
for n in 1 2 3; do timeout 120 sh -c "until grep -q 'is ready' '$scratch/$n.log'; do sleep 0.2; done"; done

ask() { # MACHINE [OPTION...]
  curl -q --noproxy '*' -fsS -m 60 --cacert "$scratch/1/tls/ca.pem" -u "me:$KITTEN_CLUSTER_SECRET" "${@:2}" \
    "https://10.99.0.$1:3000/kv/value"
}

read_at() { # CASE MACHINE...
  local begun n reader readers=()
  begun=$(now)
  for n in "${@:2}"; do
    ask "$n" | cmp - "$scratch/value" &
    readers+=($!)
  done
  for reader in "${readers[@]}"; do wait "$reader"; done
  since "$begun" | awk -v bytes=$((bytes * ${#readers[@]})) '{ print bytes / $1 }' >>"$scratch/result.$1"
}

sent_by_others() { awk -v own="cable$1:" '/cable/ && $1 != own { sum += $2 } END { print sum }' /proc/net/dev; }

head -c $bytes /dev/urandom >"$scratch/value"
ask 1 -T "$scratch/value" --retry 5 >/dev/null
for _ in 1 2; do read_at warming 1 2 3; done
for n in 1 2 3; do
  before=$(sent_by_others $n)
  read_at one $n
  echo $(($(sent_by_others $n) - before)) >>"$scratch/result.others"
  read_at three 1 2 3
done
echo "MB/s at one machine: $(median one 1 1e6 %.0f); at three together, to one: $(ratio three one)"
echo "bytes that other machines sent meanwhile, to the value: $(summary others 1 $bytes %.4f)"
