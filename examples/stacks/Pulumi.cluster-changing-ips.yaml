# yaml-language-server: $schema=../../docs/stack-file.schema.json

# A Redis Cluster whose pods may all get new addresses at once. They find one another by their names, with no
# permissions at the API server, no image of its own, no order and no first pod.
#
# It runs on the lab as it is. To create it and to remove it, run these commands in the root of the clone:
#   ./redisinfra up --cwd examples/stacks --stack cluster-changing-ips --yes
#   ./redisinfra destroy --cwd examples/stacks --stack cluster-changing-ips --yes
#
# In another Kubernetes cluster (see docs/reference/example-stacks.md):
# - The PVCs need a default storage class, or name a class in storage.claims.storageClass.
# - up creates the namespace "cluster-changing-ips". If you may not create namespaces, name an existing namespace, and
#   remove createNamespace.
config:
  redis-infra:redis:
    orders:
      topology: cluster
      namespace: cluster-changing-ips
      createNamespace: true
      shards: 3
      replicasPerShard: 1
      # A master that was marked as failing keeps this mark for twice this time after it is back (cluster.c).
      nodeTimeout: 5s
      storage: { claims: { size: 8Gi } }
      persistence: { appendOnly: everysec }
      resources: { cpu: 50m, memory: 256Mi }
