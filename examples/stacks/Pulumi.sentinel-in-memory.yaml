# yaml-language-server: $schema=../../docs/stack-file.schema.json

# A master, replicas and Sentinels without persistence, with internal load balancers for writes, reads and Sentinels.
# The original had 2 Sentinels and a quorum of 2, and annotations for another controller, which published it. The data
# is a cache: it is lost when all pods are gone at once. See docs/reference/topologies.md#sentinel.
#
# It runs on the lab as it is. To create it and to remove it, run these commands in the root of the clone:
#   ./redisinfra up --cwd examples/stacks --stack sentinel-in-memory --yes
#   ./redisinfra destroy --cwd examples/stacks --stack sentinel-in-memory --yes
#
# In another Kubernetes cluster (see docs/reference/example-stacks.md):
# - Set internalLoadBalancer to the controller of your cloud. Without load balancers, remove the three Services'
#   settings: up would wait 10 minutes for their addresses, and then fail.
# - With the Prometheus operator, the namespace "monitoring" must exist. Without the operator, as in the lab, up says so
#   (RI4610) and leaves out the ServiceMonitor and the alerts.
# - up creates the namespace "sentinel-in-memory". If you may not create namespaces, name an existing namespace, and
#   remove createNamespace.
config:
  redis-infra:redis:
    backend:
      topology: sentinel
      namespace: sentinel-in-memory
      createNamespace: true
      replicas: 2
      sentinels: 3
      downAfter: 5s
      storage: { ephemeral: {} }
      persistence: { appendOnly: off, snapshots: false }
      # The password is generated. To choose it:
      #   ./redisinfra config --cwd examples/stacks --stack sentinel-in-memory \
      #     set --secret --path 'redis-infra:redis.backend.password'
      service: { type: LoadBalancer, internalLoadBalancer: awsCloudProvider }
      readService: { type: LoadBalancer, internalLoadBalancer: awsCloudProvider }
      sentinelService: { type: LoadBalancer, internalLoadBalancer: awsCloudProvider }
      resources: { cpu: 100m, memory: 256Mi }
      # Exporters; the ServiceMonitor and the alerts are where the operator's Prometheus looks for them.
      monitoring: { namespace: monitoring }
      metricsClients: [ { namespace: monitoring } ]
