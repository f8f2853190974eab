# A master, replicas and Sentinels without persistence, with internal load balancers for writes, reads and
# Sentinels. The original had 2 Sentinels and a quorum of 2, and annotations for another controller, which published it.
# See docs/reference/sentinel.md. The namespace "monitoring" must exist. The data is a cache: it is lost when all pods are
# gone at once. Without load balancers, as in the lab, up waits 10 minutes for their addresses and then fails;
# everything else works.
#   cp examples/stacks/Pulumi.sentinel-in-memory.yaml .
#   ./redisinfra up --stack sentinel-in-memory
config:
  redis-infra:redis:
    backend:
      topology: sentinel
      replicasPerShard: 2
      sentinels: 3
      downAfter: 5s
      storage: { ephemeral: {} }
      persistence: { appendOnly: off, snapshots: false }
      # The password: ./redisinfra config set --secret --path 'redis-infra:redis.backend.password'
      service: { type: LoadBalancer, internalLoadBalancer: awsCloudProvider }
      readService: { type: LoadBalancer, internalLoadBalancer: awsCloudProvider }
      sentinelService: { type: LoadBalancer, internalLoadBalancer: awsCloudProvider }
      resources: { cpu: 100m, memory: 256Mi }
      # Exporters; the ServiceMonitor and the alerts are where the operator's Prometheus looks for them.
      monitoring: { namespace: monitoring }
      metricsClients: [ { namespace: monitoring } ]
