# yaml-language-server: $schema=../../docs/stack-file.schema.json

# A Redis Cluster of 3 masters and 3 replicas on static NFS volumes, one for each pod, that nothing else can bind. See
# docs/reference/storage.md#nfs.
#
# It runs on the lab as it is. To create it and to remove it, run these commands in the root of the clone:
#   ./redisinfra up --cwd examples/stacks --stack cluster-on-nfs --yes
#   ./redisinfra destroy --cwd examples/stacks --stack cluster-on-nfs --yes
#
# In another Kubernetes cluster (see docs/reference/example-stacks.md):
# - Replace 10.250.0.2, the lab's NFS server, with your server, and export /export/redis to the nodes. Each pod needs a
#   folder with its name there, and user 999 must be able to write to it:
#     mkdir -p /export/redis/orders-{0,1,2}-{0,1} && chown 999:999 /export/redis/orders-{0,1,2}-{0,1}
# - up creates the namespace "cluster-on-nfs". If you may not create namespaces, name an existing namespace, and remove
#   createNamespace.
config:
  redis-infra:redis:
    orders:
      topology: cluster
      namespace: cluster-on-nfs
      createNamespace: true
      shards: 3
      replicasPerShard: 1
      # A shard's master and its replica on different nodes, where there are enough. The original had one StatefulSet
      # for all pods (workload: single), in which the scheduler can't tell the shards apart.
      placement: { spread: preferred }
      storage: { nfs: { server: 10.250.0.2, path: /export/redis, exportPerMember: true, size: 5Gi } }
      persistence: { appendOnly: everysec, snapshots: true }
      nodeTimeout: 5s
      # The original reserved 500m for each pod. With 100m, a lab with two cores has room for all seven examples.
      resources: { cpu: 100m, cpuLimit: 500m, memory: 500Mi }
