# shellcheck shell=bash disable=SC2034
# Finds the node of this container. Sourced, never run. Sets port, and certificate to the file that a client must trust,
# which is empty without TLS. Change the port with KITTEN_PORT, not --port: only the variable is read here.
port=$KITTEN_PORT certificate=${KITTEN_TLS_CERT:-}
mapfile -d '' arguments </proc/1/cmdline
if [ "$port" = 3000 ] && [[ ${KITTEN_MINIO:-} == @([Tt][Rr][Uu][Ee]|1) || " ${arguments[*]} " == *" --minio "* ]]; then
  port=9000
fi
if [[ " ${arguments[*]}" =~ \ --tls-cert[=\ ]([^ ]+) ]]; then certificate=${BASH_REMATCH[1]}; fi
[ ! -s /dev/shm/kittenfs-server ] || { read -r port && read -r certificate; } </dev/shm/kittenfs-server
[ ! -f /data/tls/cert.pem ] || certificate=/data/tls/ca.pem
