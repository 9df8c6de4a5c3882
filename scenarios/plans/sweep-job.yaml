# A sweep as a Job of Kubernetes: each of 16 pods does the shard that its completion index says. An image with etcdlab and a
# volume for plans and results are yours to name. A pod that is killed comes back and goes on. When the Job is complete:
#   etcdlab merge results/plan.db results/plan.*-of-16.db
# With --allow-failed a run that is not ok is a row of the results. Without it, its pod would restart until the Job fails.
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
      containers:
        - name: sweep
          image: etcdlab:0.5.0
          workingDir: /sweep
          command: ["etcdlab", "sweep", "plan.json", "--shard", "auto/16", "--jobs", "2", "--allow-failed"]
          resources:
            requests: { cpu: "2", memory: 1Gi }
          volumeMounts:
            - { name: sweep, mountPath: /sweep }
      volumes:
        - name: sweep
          persistentVolumeClaim: { claimName: etcdlab-sweep }
