apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata: {name: nodes}
spec: {role: Node, minSize: 5, maxSize: 5}
--- # The cluster comes second.
apiVersion: kops.k8s.io/v1alpha2
kind: Cluster
spec:
  kubernetesVersion: v1.35.0
  etcdClusters:
  - etcdMembers:
    - instanceGroup: solo
      name: a
    name: events
  - etcdMembers:
    - instanceGroup: solo
      name: a
    name: main
