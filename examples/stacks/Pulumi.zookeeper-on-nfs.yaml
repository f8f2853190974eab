# yaml-language-server: $schema=../../docs/stack-file.schema.json

# Three ZooKeeper servers on static NFS volumes, a Service for clients and one with a node port for each server. Clients
# keep their sessions when the leader fails, and the ensemble grows and shrinks one server at a time. See
# docs/reference/topologies.md#zookeeper.
#
# It runs on the lab as it is. To create it and to remove it, run these commands in the root of the clone:
#   ./redisinfra up --cwd examples/stacks --stack zookeeper-on-nfs --yes
#   ./redisinfra destroy --cwd examples/stacks --stack zookeeper-on-nfs --yes
#
# In another Kubernetes cluster (see docs/reference/example-stacks.md):
# - Replace 10.250.0.2, the lab's NFS server, with your server, and export /export/zookeeper to the nodes. User 999 must
#   be able to write to it:
#     mkdir -p /export/zookeeper && chown 999:999 /export/zookeeper
# - The three node ports must be free.
# - up creates the namespace "zookeeper-on-nfs". If you may not create namespaces, name an existing namespace, and
#   remove createNamespace.
config:
  redis-infra:redis:
    zookeeper:
      topology: zookeeper
      namespace: zookeeper-on-nfs
      createNamespace: true
      servers: 3
      storage: { nfs: { server: 10.250.0.2, path: /export/zookeeper, size: 20Gi } }
      # Kubernetes gives ports below 30086 to other Services only when all higher node ports are taken.
      serverServices: { type: NodePort, nodePorts: [30081, 30082, 30083] }
      resources: { cpu: 100m, memory: 1Gi }
