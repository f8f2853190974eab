# Single Redis servers on one NFS export, a folder each, behind two proxies that any client may use.
# A production unit has 108 shards: change the one number. See docs/reference/twemproxy.md.
#   cp examples/stacks/Pulumi.twemproxy-on-nfs.yaml .
#   ./redisinfra up --stack twemproxy-on-nfs
config:
  redis-infra:redis:
    sessions:
      topology: twemproxy
      # Made of infra/images/twemproxy/Dockerfile; in the lab, docker.io/lab/twemproxy:0.5-debian12.
      proxy: { replicas: 2, image: registry.example/twemproxy:0.5.0-debian12, resources: { cpu: 50m, memory: 64Mi } }
      pools:
        alpha:
          port: 22121
          shards: 4
          hash: fnv1a_64
          hashTag: "{}"
          distribution: ketama
          timeout: 400ms
          storage: { nfs: { server: nfs.example, path: /export/redis, size: 2Gi } }
          resources: { cpu: 50m, memory: 256Mi }
