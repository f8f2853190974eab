# yaml-language-server: $schema=docs/stack-file.schema.json

config:
  # Every stack names its cluster, so none can be deployed to another one's.
  kubernetes:context: staging
  kubernetes:namespace: redis
  redis-infra:redis:
    orders:
      topology: cluster
      # Like production, but with as little as shows the same problems.
      shards: 3
      replicasPerShard: 1
      storage: { claims: { size: 10Gi } }
      resources: { cpu: 250m, memory: 1Gi }
      monitoring: {}
      metricsClients: [ { namespace: monitoring } ]
