# Runs a sweep as an indexed Kubernetes Job. Each of the 16 pods runs the shard that matches its completion index, and a restarted
# pod resumes its shard. Before you apply this file:
#   - Push the image that `cpack --preset image` builds to a registry that your nodes can reach, and change `image` to match.
#   - Create the PersistentVolumeClaim etcdlab-sweep, and copy plan.json into it. All pods write to this volume, so its access mode
#     must be ReadWriteMany, and user 1000 must be able to write to it.
# When the Job is complete, merge the shards:
#   etcdlab merge results/plan.db results/plan.*-of-16.db
# With --allow-failed, a failed run is recorded in the results. Without it, the pod would restart until the Job fails.
apiVersion: batch/v1
kind: Job
metadata:
  name: etcdlab-sweep
spec:
  completionMode: Indexed
  completions: 16
  parallelism: 16
  backoffLimit: 32
  template:
    spec:
      restartPolicy: OnFailure
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: sweep
          image: localhost/etcdlab:0.8.0
          workingDir: /sweep
          command: ["etcdlab", "sweep", "plan.json", "--shard", "auto/16", "--jobs", "2", "--allow-failed"]
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          resources:
            requests: { cpu: "2", memory: 1Gi }
          volumeMounts:
            - { name: sweep, mountPath: /sweep }
      volumes:
        - name: sweep
          persistentVolumeClaim: { claimName: etcdlab-sweep }
