# yaml-language-server: $schema=../../docs/stack-file.schema.json

# One Redis on a static NFS volume, behind a node port that sends a client's address to the same pod for three hours.
# After a crash it restarts with its data; previews say what a crash may lose. See docs/reference/topologies.md.
#
# It runs on the lab as it is. To create it and to remove it, run these commands in the root of the clone:
#   ./redisinfra up --cwd examples/stacks --stack standalone-on-nfs --yes
#   ./redisinfra destroy --cwd examples/stacks --stack standalone-on-nfs --yes
#
# In another Kubernetes cluster (see docs/reference/example-stacks.md):
# - Replace 10.250.0.2, the lab's NFS server, with your server, and export /export/redis to the nodes. User 999 must be
#   able to write to it:
#     mkdir -p /export/redis && chown 999:999 /export/redis
# - up creates the namespace "standalone-on-nfs". If you may not create namespaces, name an existing namespace, and
#   remove createNamespace.
config:
  redis-infra:redis:
    devops:
      topology: standalone
      namespace: standalone-on-nfs
      createNamespace: true
      # The scenario has a Deployment; statefulSet, the default, never runs the pod twice.
      workload: deployment
      storage: { nfs: { server: 10.250.0.2, path: /export/redis, size: 10Gi } }
      # An append-only file synced every second, and snapshots; a restart reads the former.
      persistence: { appendOnly: everysec, snapshots: true }
      service: { type: NodePort, clientAffinity: 3h }
      resources: { cpu: 50m, memory: 256Mi }
