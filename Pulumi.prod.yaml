# yaml-language-server: $schema=docs/stack-file.schema.json

# This stack passes docs/how-to/production-checklist.md.
config:
  kubernetes:context: prod
  kubernetes:namespace: redis
  redis-infra:redis:
    orders:
      topology: cluster
      # Pulumi refuses to destroy, remove or rename the deployment.
      protect: true
      shards: 6
      # With two replicas, a shard has a copy while one of its nodes is drained and another one fails.
      replicasPerShard: 2
      # Members of a shard are in different zones, or the deployment is refused.
      placement: { spread: required, topologyKey: topology.kubernetes.io/zone }
      storage: { claims: { size: 100Gi, storageClass: fast } }
      resources: { cpu: "2", memory: 16Gi }
      # Clients must use TLS. The deployment gets its own CA, which is in the binding Secrets.
      tls: {}
      # The application logs in with the Secret orders-binding-app, and can't run FLUSHALL or CONFIG.
      users: [ { name: app } ]
      defaultUser: false
      # The preview fails if the Prometheus operator isn't there to watch it.
      monitoring: { required: true }
      # The namespace of Prometheus. Nobody else can read metrics.
      metricsClients: [ { namespace: monitoring } ]
      # Every hour, and tested every night. Keep a copy of the key outside of the Kubernetes cluster.
      backups:
        to: { s3: { bucket: redis-backups, folder: prod/orders, secretName: backup-login } }
        encryptionSecretName: backup-key
        scratchSize: 100Gi
