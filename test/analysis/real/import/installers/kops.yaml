apiVersion: kops.k8s.io/v1alpha2
kind: Cluster
metadata:
  name: shop.example.com
spec:
  kubernetesVersion: 1.33.2
  kubeControllerManager:
    nodeMonitorGracePeriod: 30s
  etcdClusters:
  - name: main
    version: 3.5.21
    etcdMembers:
    - {name: a, instanceGroup: control-plane-a}
    - {name: b, instanceGroup: control-plane-b}
    - {name: c, instanceGroup: control-plane-c}
    manager:
      env:
      - {name: ETCD_HEARTBEAT_INTERVAL, value: "200"}
      - {name: ETCD_ELECTION_TIMEOUT, value: "2000"}
  - name: events
    etcdMembers:
    - {name: a, instanceGroup: control-plane-a}
    manager:
      env:
      - {name: ETCD_ELECTION_TIMEOUT, value: "9000"}
---
apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata: {name: control-plane-a}
spec: {role: Master, minSize: 1, maxSize: 1, subnets: [zone-a]}
---
apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata: {name: control-plane-b}
spec: {role: Master, minSize: 1, maxSize: 1, subnets: [zone-b]}
---
apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata: {name: control-plane-c}
spec: {role: Master, minSize: 1, maxSize: 1, subnets: [zone-c]}
