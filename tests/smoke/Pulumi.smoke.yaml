# The stack of the smoke test: each topology with its default images, TLS, monitoring, and a user where it has users.
config:
  kubernetes:namespace: smoke
  redis-infra:images:
    twemproxy: localhost/twemproxy:smoke
  redis-infra:redis:
    cluster:
      topology: cluster
      # The test scales it to 4 shards, which no placement on 3 nodes makes safe.
      placement: { faultTolerance: none }
      tls: {}
      monitoring: {}
      users: [{ name: app, rules: "~app:* +@read +@write +@connection -@dangerous" }]
      storage: { claims: { size: 1Gi } }
      resources: { cpu: 20m, memory: 256Mi }
      # Only once a year, because a backup while the keys are deleted would become the latest.
      backups: { to: { claim: { name: backups } }, schedule: 0 0 1 7 *, testSchedule: 0 0 1 7 * }
    # New versions of Redis need another configuration for a cluster without TLS.
    plain:
      topology: cluster
      storage: { claims: { size: 1Gi } }
      resources: { cpu: 20m, memory: 256Mi }
    sentinel:
      topology: sentinel
      tls: {}
      monitoring: {}
      users: [{ name: app, rules: "~app:* +@read +@write +@connection -@dangerous" }]
      storage: { claims: { size: 1Gi } }
      resources: { cpu: 20m, memory: 256Mi }
    standalone:
      topology: standalone
      tls: {}
      monitoring: {}
      users: [{ name: app, rules: "~app:* +@read +@write +@connection -@dangerous" }]
      storage: { claims: { size: 1Gi } }
      resources: { cpu: 20m, memory: 256Mi }
    twemproxy:
      topology: twemproxy
      tls: {}
      monitoring: {}
      pools:
        main: { shards: 2, storage: { claims: { size: 1Gi } }, resources: { cpu: 20m, memory: 256Mi } }
    valkey:
      topology: cluster
      engine: valkey
      replicasPerShard: 0
      placement: { faultTolerance: none }
      tls: {}
      monitoring: {}
      users: [{ name: app, rules: "~app:* +@read +@write +@connection -@dangerous" }]
      storage: { claims: { size: 1Gi } }
      resources: { cpu: 20m, memory: 256Mi }
      backups: { to: { claim: { name: backups } }, schedule: 0 0 1 7 *, testSchedule: 0 0 1 7 * }
    zookeeper:
      topology: zookeeper
      tls: {}
      monitoring: {}
      storage: { claims: { size: 1Gi } }
      resources: { cpu: 20m, memory: 512Mi }
