version: v1alpha1
machine:
    type: controlplane
    kubelet:
        extraArgs:
            node-status-update-frequency: 5s
    # vip:
    #     ip: 192.0.2.10
cluster:
    apiServer:
        image: registry.k8s.io/kube-apiserver:v1.33.4
    controllerManager:
        extraArgs:
            node-monitor-grace-period: 20s
    inlineManifests:
        - name: storage-driver
          contents: |
            kind: Namespace
            ---
            kind: Deployment
            args: [--leader-elect-lease-duration=120s]
    etcd:
        image: registry.k8s.io/etcd:v3.6.4
        extraArgs:
            election-timeout: "5000"
            heartbeat-interval: "500"
---
apiVersion: v1alpha1
kind: HostnameConfig
auto: stable
