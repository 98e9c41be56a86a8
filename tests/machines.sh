#!/usr/bin/env bash
# Tests kittenfs serve on three hosts with TLS, under load through /kv and S3: one machine is lost and replaced,
# then all lose power. The hosts are network namespaces, so this needs Linux, ip and unshare.
# usage: machines.sh [--seed N] [EARLIER_JAR | --cuts | --nat]
# The seed chooses the machines that fail, and the order of their first starts.
# With the kittenfs.jar of the previous release, it upgrades a cluster of that instead.
# With --cuts, it closes each port once and cuts a link instead, which needs iptables.
# With --nat, each host is behind a router, and starts with the command of docs/cluster.md.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=tests/lib.sh
. "${self%/*}/lib.sh"

help_if_asked "$@"
PATH=$PATH:/usr/sbin:/sbin
java=$(find_java)
# All processes, hosts and mounts end with these namespaces.
if [ $$ -ne 1 ]; then
  build_if_needed "$java"
  user=()
  [ "$(id -u)" -eq 0 ] || user=(--user --map-root-user)
  exec unshare "${user[@]}" --net --mount --pid --fork --kill-child --mount-proc "$self" "$@"
fi

seed=1
if [ "${1-}" = --seed ]; then check_seed "${2-}" && seed=$((10#$2)) && shift 2; fi
scratch=$(mktemp -d)
jar=$(jar_of app)
all=10.99.0.1,10.99.0.2,10.99.0.3
export KITTEN_CLUSTER_SECRET=the-secret-of-three-test-machines
token=$KITTEN_CLUSTER_SECRET
pids=()
arguments=([1]="--join=$all" [2]="--join=$all" [3]="--join=$all")
trap '[ $? -eq 0 ] || say "The logs are in $scratch"' EXIT

create_hosts() {
  local n
  mount -t tmpfs none /run
  ip link set lo up
  ip link add switch up type bridge
  ip address add 10.99.0.100/24 dev switch
  for n in 1 2 3; do
    ip netns add "host$n"
    ip link add "cable$n" up master switch type veth peer name eth0 netns "host$n"
    ip -n "host$n" address add "10.99.0.$n/24" dev eth0
    ip -n "host$n" link set eth0 up
    ip -n "host$n" link set lo up
  done
}

# Makes each host a router, with a new host behind it. Like many routers, it forwards only what comes from outside.
add_routers() {
  local n
  for n in 1 2 3; do
    ip netns add "router$n"
    ip -n "host$n" link set eth0 netns "router$n"
    ip -n "router$n" link add inside up type veth peer name eth0 netns "host$n"
    ip -n "router$n" address add "10.99.0.$n/24" dev eth0
    ip -n "router$n" address add 192.168.1.1/24 dev inside
    ip -n "router$n" link set eth0 up
    ip -n "host$n" address add 192.168.1.2/24 dev eth0
    ip -n "host$n" link set eth0 up
    ip -n "host$n" route add default via 192.168.1.1
    ip netns exec "router$n" sh -ec 'echo 1 >/proc/sys/net/ipv4/ip_forward
      iptables -t nat -A POSTROUTING -o eth0 -j MASQUERADE
      iptables -t nat -A PREROUTING -i eth0 -p tcp --dport 3000:3002 -j DNAT --to-destination 192.168.1.2'
  done
}

# Prints a machine for the choice with this number. Neighbouring numbers give different machines.
chosen() { say $(((seed + $1) % 3 + 1)); } # NUMBER

start() { # MACHINE [JAR]
  local flags
  read -r -a flags <<<"${arguments[$1]}"
  ip link set "cable$1" master switch
  # Three optimizing compilers would take all processors of a small machine.
  ip netns exec "host$1" "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -jar "${2:-$jar}" \
    serve "$scratch/$1" "${flags[@]}" >>"$scratch/$1.log" 2>&1 &
  pids[$1]=$!
}

end() { # MACHINE SIGNAL
  kill "-$2" "${pids[$1]}"
  wait "${pids[$1]}" 2>/dev/null || true
}

# No connection is reset: the machine just falls silent.
vanish() { ip link set "cable$1" nomaster && end "$1" KILL; }

send() { command curl -q --noproxy '*' -fs --connect-timeout 2 -m 10 --cacert "$scratch/ca.pem" "$@"; }

ask() { send -u "me:$token" "https://10.99.0.$1:3000$2" "${@:3}"; } # MACHINE TARGET [OPTION...]

# Each wait is for one step, so its limit only ends a cluster that is stuck. The simulation checks the times.
await() { # WHAT COMMAND...
  local until=$((SECONDS + 240))
  until "${@:2}" >/dev/null; do
    [ "$SECONDS" -lt "$until" ] || fail "waited in vain for $1: $(ask 1 /problems) $(ask 2 /problems)"
    sleep 0.2
  done
}

field() { sed -n "s/.*\"$1\":\"\([^\"]*\)\".*/\1/p"; }

new_token() { ask "$1" /tokens -d '{"name": "test", "rights": ["admin"]}'; }

# Stores each key as its own value, and notes those that are acknowledged.
write() { # kv|s3
  local number=0 key node
  until [ -f "$scratch/done" ]; do
    key=box/$1-$((++number))
    node=https://10.99.0.$((number % 3 + 1)):3000
    if [ "$1" = kv ]; then
      send -u "me:$token" -T - "$node/kv/$key"
    else
      send -u "$s3_keys" --aws-sigv4 aws:amz:us-east-1:s3 -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' \
        -H 'Content-Type: text/plain' -X PUT --data-binary @- "$node/$key"
    fi <<<"$key" >/dev/null && say "$key" >>"$scratch/acknowledged"
    sleep 0.1
  done
}

start_load() {
  local created
  created=$(new_token 1)
  token=$(field token <<<"$created")
  s3_keys=$(field access_key <<<"$created"):$(field secret_key <<<"$created")
  write kv &
  load=($!)
  write s3 &
  load+=($!)
}

check_load() {
  touch "$scratch/done"
  wait "${load[@]}"
  sed 's|^|url=https://10.99.0.1:3000/kv/|' "$scratch/acknowledged" | send -u "me:$token" -K - |
    cmp - "$scratch/acknowledged" || fail "an acknowledged write is lost"
  if ! grep -q kv- "$scratch/acknowledged" || ! grep -q s3- "$scratch/acknowledged"; then fail "a client stored nothing"; fi
  say "all $(wc -l <"$scratch/acknowledged") acknowledged writes are there"
}

# Twelve keys are in all groups.
serves() { # MACHINE
  new_token "$1" && ask "$1" '/kv/probe/[1-12]' --fail-early -X PUT -d x && ask "$1" '/kv/probe/[1-12]' --fail-early &&
    ask "$1" '/{ui,ready,problems,workers,rebalance}' --fail-early
}

is_complete() { # [TEXT of the status]
  local status
  status=$(ask 1 /) && [[ $status == *'"up":3'*'"problems":[]'*"${1-}"* ]] &&
    [[ $(ask 1 /rebalance) == *'"state":"idle"'* && $(ask 1 /rebalance) != *'"members"'* ]]
}

await_complete() { await "a complete cluster" is_complete '"takeover":true'; }

millis() { date +%s%3N; }

await_others() { # MACHINE WHAT
  local since n waiting=()
  since=$(millis)
  for n in 1 2 3; do
    [ "$n" = "$1" ] || { await "machine $n" serves "$n" & waiting+=($!); }
  done
  for n in "${waiting[@]}"; do wait "$n"; done
  say "$2: both others serve everything after $(($(millis) - since)) ms"
}

lose() { # MACHINE
  local other=$(($1 % 3 + 1)) role since
  role=$(ask 1 / | field "https:..10.99.0.$1:3000")
  vanish "$1"
  await_others "$1" "machine $1 ($role) vanishes"
  KITTEN_URL=$all KITTEN_TOKEN=$token KITTEN_TLS_CA=$scratch/ca.pem "$java" -XX:TieredStopAtLevel=1 -jar "$jar" status \
    >>"$scratch/status.log"
  end "$other" TERM
  start "$other"
  await_others "$1" "machine $other restarts"
  rm -r "${scratch:?}/$1"
  since=$SECONDS
  start "$1"
  await_complete
  say "machine $1 returns empty: three copies and no problem after $((SECONDS - since)) s"
}

cut_power() { # MACHINE that stays off at first
  local n
  for n in 1 2 3; do vanish "$n"; done
  for n in 1 2 3; do [ "$n" = "$1" ] || start "$n"; done
  await_others "$1" "all lose power, and $1 stays off"
  start "$1"
  await_complete
}

firewall() { ip netns exec "host$1" iptables "${@:2}"; } # MACHINE OPTION...

# A request that was sent before the hand-over may hang, so each gets little time.
serves_keys() { # MACHINE
  ask "$1" /kv/probe/cut -m 1.5 -X PUT -d x && ask "$1" /kv/probe/cut -m 1.5 && ask "$1" /ready/here -m 1.5
}

names() { [[ $(ask "$1" /problems -m 3) == *$2* ]]; } # MACHINE PATTERN

# Checks a fault that has just begun, and ends it.
check_cut() { # WHAT PATTERN_OF_THE_PROBLEM MACHINE_THAT_SERVES...
  local since served n waiting=()
  since=$(millis)
  for n in "${@:3}"; do
    await "machine $n" serves_keys "$n" &
    waiting+=($!)
  done
  for n in "${waiting[@]}"; do wait "$n"; done
  served=$(($(millis) - since))
  await "a problem with $2" names "$3" "$2"
  say "$1: machines ${*:3} serve after $served ms, named after $(($(millis) - since)) ms, load $(cut -d ' ' -f 1 /proc/loadavg)"
  for n in 1 2 3; do
    ask "$n" /health >/dev/null || fail "machine $n fails its liveness probe"
    firewall "$n" -F INPUT
  done
  await_complete
}

close_ports() { # MACHINE PORTS PATTERN_OF_THE_PROBLEM
  firewall "$1" -A INPUT -i eth0 ! -s 10.99.0.100 -p tcp --dport "$2" -j DROP
  check_cut "port $2 of machine $1 is closed" "$3" $(($1 % 3 + 1)) $((($1 + 1) % 3 + 1))
}

cut_link() { # MACHINE MACHINE
  firewall "$1" -A INPUT -s "10.99.0.$2" -j DROP
  firewall "$2" -A INPUT -s "10.99.0.$1" -j DROP
  check_cut "the link between $1 and $2 is cut" "10.99.0.$1:3001, but disk ? on 10.99.0.$2 cannot" $((6 - $1 - $2)) "$1" "$2"
}

cuts() {
  local n
  for n in 1 2 3; do start "$n"; done
  trust
  await_complete
  start_load
  n=$(chosen 0)
  close_ports "$n" 3000 "10.99.0.$n:3000"
  n=$(chosen 1)
  close_ports "$n" 3001 "10.99.0.$n:3001"
  cut_link "$(chosen 2)" "$(chosen 3)"
  n=$(chosen 3)
  close_ports "$n" 3000:3002 "10.99.0.$n:3001"
  n=$(chosen 5)
  close_ports "$n" 3002 "port 3002 of 10.99.0.$n"
}

trust() { await "a certificate" test -f "$scratch/1/tls/ca.pem" && cp "$scratch/1/tls/ca.pem" "$scratch"; }

new_cluster() {
  local n
  for n in 2 1 0; do start "$(chosen $n)"; done
  trust
  await_complete
  # curl closes its connection as soon as it has the answer, which must not look like a failure.
  for n in $(seq 60); do ask 1 "/kv/probe/$n" -X PUT -d x >/dev/null; done
  ! grep 'may or may not' "$scratch/1.log" || fail "a stored write was logged as doubtful"
  start_load
  lose "$(chosen 0)"
  cut_power "$(chosen $((seed / 3)))"
}

behind_nat() {
  local n command
  add_routers
  start 1
  await "a note about --advertise" grep -q 'in no entry of --join.*--advertise' "$scratch/1.log"
  end 1 TERM
  command=$(sed -n 's/^kittenfs serve \(.*--advertise \)203.0.113.1$/\1/p' "$ROOT/docs/cluster.md")
  for n in 1 2 3; do
    arguments[n]=${command//203.0.113./10.99.0.}10.99.0.$n
    start "$n"
  done
  trust
  await_complete
  await "the first token" grep -q 'KITTEN_TOKEN=[^Y]' "$scratch/1.log"
  start_load
  lose "$(chosen 0)"
}

upgrade() { # EARLIER_JAR
  local n
  arguments=([1]=--host=10.99.0.1 [2]=--join=10.99.0.1 [3]=--join=10.99.0.1)
  start 1 "$1"
  trust
  KITTEN_CLUSTER_SECRET=$(cat "$scratch/1/cluster-secret")
  token=$KITTEN_CLUSTER_SECRET
  for n in 2 3; do start "$n" "$1"; done
  await "three machines" is_complete
  await "three copies" ask 1 '/replicas?n=3' -X PUT
  await "the move to three copies" is_complete
  start_load
  # Neither first nor last, so that each release meets the master of the other.
  for n in 2 1 3; do
    end "$n" TERM
    start "$n"
    await "worker $n" send "https://10.99.0.$n:3001/ready"
    await "machine 1" serves 1
    say "machine $n is upgraded"
  done
  await_complete
}

create_hosts
case ${1-} in
  '') new_cluster ;;
  --cuts) cuts ;;
  --nat) behind_nat ;;
  *) upgrade "$1" ;;
esac
check_load
for machine in 1 2 3; do end "$machine" KILL; done
rm -r "$scratch"
