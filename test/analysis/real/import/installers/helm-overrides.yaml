replicaCount: 3
auth:
  rbac: {create: false}
autoCompactionMode: periodic
autoCompactionRetention: 10m
configuration: |
  heartbeat-interval: 200
  election-timeout: 4000
