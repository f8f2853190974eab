# yaml-language-server: $schema=../../docs/stack-file.schema.json

# The cheapest cache: one server without persistence, replicas or backups. It never forks, so 75 % of its memory can
# hold data. It is empty after each restart. See docs/explanation/memory.md.
#
# It runs on the lab as it is. To create it and to remove it, run these commands in the root of the clone:
#   ./redisinfra up --cwd examples/stacks --stack cheap-cache --yes
#   ./redisinfra destroy --cwd examples/stacks --stack cheap-cache --yes
#
# In another Kubernetes cluster (see docs/reference/example-stacks.md):
# - up creates the namespace "cheap-cache". If you may not create namespaces, name an existing namespace, and remove
#   createNamespace.
config:
  redis-infra:redis:
    cache:
      topology: standalone
      namespace: cheap-cache
      createNamespace: true
      storage: { ephemeral: {} }
      persistence: { appendOnly: off, snapshots: false }
      resources: { memory: 512Mi }
      maxMemoryPercent: 75
      maxMemoryPolicy: allkeys-lru
