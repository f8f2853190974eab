# yaml-language-server: $schema=../../docs/stack-file.schema.json

# Single Redis servers on one NFS export, a folder each, behind two proxies that any client may use. A production unit
# has 108 shards: change the one number. See docs/reference/topologies.md#twemproxy.
#
# It runs on the lab as it is. To create it and to remove it, run these commands in the root of the clone:
#   ./redisinfra up --cwd examples/stacks --stack twemproxy-on-nfs --yes
#   ./redisinfra destroy --cwd examples/stacks --stack twemproxy-on-nfs --yes
#
# On kind, you first need an NFS server and an image: docs/reference/example-stacks.md#nfs-and-twemproxy-on-kind.
#
# In another Kubernetes cluster (see docs/reference/example-stacks.md):
# - Replace 10.250.0.2, the lab's NFS server, with your server, and export /export/redis to the nodes. User 999 must be
#   able to write to it:
#     mkdir -p /export/redis && chown 999:999 /export/redis
# - Only the lab has the image in proxy.image. With a release of RedisInfra, remove that setting. With a clone, name
#   an image that you have built: docs/reference/images.md#twemproxy.
# - up creates the namespace "twemproxy-on-nfs". If you may not create namespaces, name an existing namespace, and
#   remove createNamespace.
config:
  redis-infra:redis:
    sessions:
      topology: twemproxy
      namespace: twemproxy-on-nfs
      createNamespace: true
      proxy: { replicas: 2, image: docker.io/lab/twemproxy:0.5-debian12, resources: { cpu: 50m, memory: 256Mi } }
      pools:
        alpha:
          port: 22121
          shards: 4
          hash: fnv1a_64
          hashTag: "{}"
          distribution: ketama
          timeout: 400ms
          storage: { nfs: { server: 10.250.0.2, path: /export/redis, size: 2Gi } }
          resources: { cpu: 50m, memory: 256Mi }
