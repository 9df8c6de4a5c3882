clusterName: edge
kubernetesVersion: ${KUBERNETES_VERSION}
nodes:
  - hostname: control
    ipAddress: 192.0.2.1, 192.0.2.2, 192.0.2.3
    controlPlane: true
  - hostname: worker
    ipAddress: 192.0.2.4, 192.0.2.5
    controlPlane: false
controlPlane:
  patches:
    - |-
      - op: add
        path: /cluster/etcd/extraArgs/election-timeout
        value: 3000
    - "@./more.yaml"
