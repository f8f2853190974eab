# A Redis Cluster of three shards with a replica each, on PVCs, created by one command. To change to four
# shards, and back to three, change the one number below: slots move to a new shard when its pods are ready, and away
# from a shard before its pods are removed.
#   cp examples/stacks/Pulumi.cluster-on-claims.yaml .
#   ./redisinfra up --stack cluster-on-claims
config:
  redis-infra:redis:
    orders:
      topology: cluster
      shards: 3
      replicasPerShard: 1
      # The default storage class; "storageClass" names another. PVCs outlive destroy.
      storage: { claims: { size: 20Gi } }
      persistence: { appendOnly: everysec }
      resources: { cpu: 50m, memory: 256Mi }
