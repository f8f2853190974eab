# A Redis Cluster whose pods may all get new addresses at once. They find one another by their names, with
# no permissions at the API server, no image of its own, no order and no first pod.
#   cp examples/stacks/Pulumi.cluster-changing-ips.yaml .
#   ./redisinfra up --stack cluster-changing-ips
config:
  redis-infra:redis:
    orders:
      topology: cluster
      shards: 3
      replicasPerShard: 1
      # A master that was marked as failing keeps this mark for twice this time after it is back (cluster.c).
      nodeTimeout: 5s
      storage: { claims: { size: 8Gi } }
      persistence: { appendOnly: everysec }
      resources: { cpu: 50m, memory: 256Mi }
