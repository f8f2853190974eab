# One Redis on a static NFS volume, behind a node port that sends a client's address to the same pod for
# three hours. After a crash it restarts with its data; previews say what a crash may lose. See docs/reference/standalone.md.
#   cp examples/stacks/Pulumi.standalone-on-nfs.yaml .
#   ./redisinfra up --stack standalone-on-nfs
config:
  redis-infra:redis:
    devops:
      topology: standalone
      # The scenario has a Deployment; statefulSet, the default, never runs the pod twice.
      workload: deployment
      storage: { nfs: { server: nfs.example, path: /export/redis, size: 10Gi } }
      # An append-only file synced every second, and snapshots; a restart reads the former.
      persistence: { appendOnly: everysec, snapshots: true }
      service: { type: NodePort, clientAffinity: 3h }
      resources: { cpu: 50m, memory: 256Mi }
