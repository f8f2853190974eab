# yaml-language-server: $schema=docs/stack-file.schema.json

config:
  redis-infra:redis:
    orders:
      topology: cluster
      shards: 3
      replicasPerShard: 1
      storage: { claims: { size: 1Gi } }
      # The application logs in with the Secret orders-binding-app.
      users: [ { name: app } ]
      # Small enough for a laptop or the lab beside other things; the default asks for a quarter of a core each.
      resources: { cpu: 50m, memory: 256Mi }
      # A local cluster often has a single node. That is then a note in status, and not a risk.
      placement: { faultTolerance: none }
