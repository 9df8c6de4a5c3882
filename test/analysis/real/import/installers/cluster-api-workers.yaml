apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
spec:
  replicas: 7
  template:
    spec: {version: v1.32.0}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
spec:
  kubeadmConfigSpec:
    clusterConfiguration:
      etcd:
        local:
          imageTag: 3.5.24-0
          extraArgs:
          - {name: heartbeat-interval, value: "150"}
          - {name: election-timeout, value: "1500"}
  replicas: 3
  version: v1.33.5
---
kind: ConfigMap
data:
  driver.yaml: |
    args: [--leader-elect-lease-duration=120s]
