# Each setting that adds a resource, so that the URNs which are recorded with a baseline include all kinds of children.
cluster:
  topology: cluster
  tls: {}
  users: [{ name: app }, { name: reports, passwordSecret: { name: shop, key: reports } }]
  external: { type: LoadBalancer, internalLoadBalancer: awsController }
  backups: { to: { nfs: { server: nfs.example, path: /export/backups } } }
  monitoring: {}
  metricsClients: [{ namespace: monitoring }]
  clients: [{ namespace: shop }]
single:
  topology: cluster
  workload: single
  tls: { issuer: { name: company } }
  storage: { nfs: { server: nfs.example, path: /export/single } }
  restore: { from: { nfs: { server: nfs.example, path: /export/backups } }, backup: latest }
sentinel:
  topology: sentinel
  tls: {}
  sentinelUsers: [{ name: app }]
  users: [{ name: app }]
  external: { type: LoadBalancer, internalLoadBalancer: awsController }
  storage: { nfs: { server: nfs.example, path: /export/sentinel, exportPerMember: true } }
  backups: { to: { claim: { name: backups } } }
  monitoring: {}
successor:
  topology: sentinel
  passwordSecret: { name: shop, key: password }
  serviceAliases: [old]
  takeover: { service: old }
standalone:
  topology: standalone
  workload: deployment
  tls: {}
  users: [{ name: app }]
  backups: { to: { claim: { name: backups } } }
  monitoring: {}
kept:
  topology: standalone
  keepServices: true
  storage: { nfs: { server: nfs.example, path: /export/kept } }
pools:
  topology: twemproxy
  tls: {}
  backups: { to: { nfs: { server: nfs.example, path: /export/backups } } }
  monitoring: {}
  pools:
    plain: { shards: 2, restore: { from: { claim: { name: backups } }, backup: latest } }
    each:
      port: 22122
      shards: 2
      storage: { nfs: { server: nfs.example, path: /export/each, exportPerMember: true } }
    replicated:
      port: 22123
      shards: 1
      replicasPerShard: 1
      storage: { nfs: { server: nfs.example, path: /export/replicated } }
zookeeper:
  topology: zookeeper
  tls: {}
  monitoring: {}
  serverServices: { type: NodePort }
  storage: { nfs: { server: nfs.example, path: /export/data, exportPerMember: true } }
  logStorage: { nfs: { server: nfs.example, path: /export/log } }
