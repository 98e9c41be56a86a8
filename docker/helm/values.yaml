image: kittenfs:latest
# 1, or 3 for three copies of each object. Choose it before the first start.
machines: 3
# The volume of each machine; an empty class is the default one.
storage: 10Gi
storageClass: ""
memory: 1Gi
clusterDomain: cluster.local
# Further names by which clients reach the store.
hosts: []
# The settings for backups are in the Secret RELEASE-backup; see docs/docker.md.
# Further variables, as in a pod: [{name: KITTEN_KEEP_DELETED, value: 7d}]
env: []
# As in a pod. For a private registry: [{name: my-registry}]
imagePullSecrets: []
nodeSelector: {}
tolerations: []
