# A Redis Cluster of 3 masters and 3 replicas on static NFS volumes, one for each pod, that nothing else can
# bind. The server must have a folder with each pod's name: mkdir -p /export/redis/orders-{0,1,2,3,4,5}.
# See docs/how-to/nfs.md.
#   cp examples/stacks/Pulumi.cluster-on-nfs.yaml .
#   ./redisinfra up --stack cluster-on-nfs
config:
  redis-infra:redis:
    orders:
      topology: cluster
      # One StatefulSet for all, as the scenario has; a StatefulSet for each shard is the default.
      workload: single
      shards: 3
      replicasPerShard: 1
      # A shard's master and its replica on different nodes, where there are enough.
      spread: preferred
      storage: { nfs: { server: nfs.example, path: /export/redis, exportPerMember: true, size: 5Gi } }
      persistence: { appendOnly: everysec, snapshots: true }
      nodeTimeout: 5s
      resources: { cpu: 500m, cpuLimit: 500m, memory: 500Mi }
