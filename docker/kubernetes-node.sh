#!/usr/bin/env bash
# Runs on the machine of kubernetes.sh, which has no network, and makes it a cluster of Kubernetes with one node.
# usage: kubernetes-node.sh IMAGE     that of a pod's sandbox
set -euo pipefail
node=10.0.0.1 pods=10.244.0.0/24 services=10.96.0.0/24
run() { systemd-run --quiet --same-dir --unit "$1" --property Restart=always --property RestartSec=1 "$@"; }

# Of the kernel's parameters, only those of this machine's own network become writable.
mount --bind /proc/sys/net /proc/sys/net
mount -o remount,bind,rw /proc/sys/net
# kubelet insists on setting some others, so it gets plain files in their place.
for parameter in /proc/sys/kernel/{panic,panic_on_oops,keys/root_max{keys,bytes}} /proc/sys/vm/{overcommit_memory,panic_on_oom}; do
  cat "$parameter" >"/run/${parameter##*/}"
  mount --bind "/run/${parameter##*/}" "$parameter"
done
mount --make-rshared /
# kubelet needs a log of the kernel.
ln -s /dev/null /dev/kmsg
ip address add $node/32 dev lo

mkdir -p /etc/cni/net.d ~/.kube /srv/volume-{0,1,2,3}
cat >/etc/cni/net.d/pods.conf <<END
{"cniVersion": "0.4.0", "name": "pods", "type": "bridge", "isDefaultGateway": true, "hairpinMode": true,
 "ipam": {"type": "host-local", "subnet": "$pods"}}
END
cat >/etc/containerd/config.toml <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "$1"
disable_apparmor = true
restrict_oom_score_adj = true
cni.bin_dir = "/usr/lib/cni"
END
systemctl restart containerd
ctr --namespace k8s.io images import images.tar

openssl genrsa -out accounts.key 2048
token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" >tokens.csv
config=~/.kube/config
kubectl config set-cluster here --server https://$node:6443 --insecure-skip-tls-verify
kubectl config set-credentials admin --token "$token"
kubectl config set-context here --cluster here --user admin
kubectl config use-context here

cat >kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
clusterDNS: [$node]
clusterDomain: cluster.local
resolvConf: ""
failSwapOn: false
evictionHard: {nodefs.available: 0%}
imageGCHighThresholdPercent: 100
END
printf '. {\nbind %s\nkubernetes cluster.local {\nkubeconfig %s here\n}\n}\n' $node "$config" >Corefile

run kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address $node --cert-dir certificates \
  --service-cluster-ip-range $services --token-auth-file tokens.csv --kubelet-preferred-address-types InternalIP \
  --service-account-issuer here --service-account-{,signing-}key-file=accounts.key
run kube-controller-manager --kubeconfig "$config" --leader-elect=false
run kube-scheduler --kubeconfig "$config" --leader-elect=false
run kubelet --kubeconfig "$config" --config kubelet.yaml --node-ip $node
run kube-proxy --kubeconfig "$config" --cluster-cidr $pods \
  --conntrack-{max-per-core,tcp-timeout-established,tcp-timeout-close-wait}=0
run coredns -conf Corefile

until kubectl get serviceaccount default >/dev/null 2>&1; do sleep 1; done
kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
for volume in /srv/volume-*; do
  kubectl apply -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: ${volume##*/}}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 10Gi}
  local: {path: $volume}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/os, operator: Exists}]}]}}
END
done
