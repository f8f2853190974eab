# Three ZooKeeper servers on static NFS volumes, a Service for clients and one with a node port for each
# server. Clients keep their sessions when the leader fails, and the ensemble grows and shrinks one server at a time. See
# docs/reference/zookeeper.md.
#   cp examples/stacks/Pulumi.zookeeper-on-nfs.yaml .
#   ./redisinfra up --stack zookeeper-on-nfs
config:
  redis-infra:redis:
    zookeeper:
      topology: zookeeper
      servers: 3
      storage: { nfs: { server: nfs.example, path: /export/zookeeper, size: 20Gi } }
      serverServices: { type: NodePort, nodePorts: [32181, 32182, 32183] }
      resources: { cpu: 100m, memory: 1Gi }
