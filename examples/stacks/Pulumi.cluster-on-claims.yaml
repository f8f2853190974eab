# yaml-language-server: $schema=../../docs/stack-file.schema.json

# A Redis Cluster of three shards with a replica each, on PVCs, created by one command. To change to four shards, and
# back to three, change the one number below: slots move to a new shard when its pods are ready, and away from a shard
# before its pods are removed.
#
# It runs on the lab as it is. To create it and to remove it, run these commands in the root of the clone:
#   ./redisinfra up --cwd examples/stacks --stack cluster-on-claims --yes
#   ./redisinfra destroy --cwd examples/stacks --stack cluster-on-claims --yes
#
# In another Kubernetes cluster (see docs/reference/example-stacks.md):
# - The PVCs need a default storage class, or name a class in storage.claims.storageClass.
# - up creates the namespace "cluster-on-claims". If you may not create namespaces, name an existing namespace, and
#   remove createNamespace.
config:
  redis-infra:redis:
    orders:
      topology: cluster
      namespace: cluster-on-claims
      createNamespace: true
      shards: 3
      replicasPerShard: 1
      # The default storage class; "storageClass" names another. PVCs outlive destroy.
      storage: { claims: { size: 20Gi } }
      persistence: { appendOnly: everysec }
      resources: { cpu: 50m, memory: 256Mi }
