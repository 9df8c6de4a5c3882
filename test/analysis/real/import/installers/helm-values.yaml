global:
  compatibility:
    openshift: {adaptSecurityContext: auto}
image:
  repository: bitnami/etcd
  tag: 3.5.21-debian-12-r5
replicaCount: 5
autoCompactionMode: ""
extraEnvVars:
  - name: ETCD_HEARTBEAT_INTERVAL
    value: "300"
  - name: ETCD_ELECTION_TIMEOUT
    value: "3000"
