name: redis-infra
description: Redis on Kubernetes, grown, shrunk, healed and rotated without losing a key.
runtime:
  name: dotnet
  options:
    binary: infra/commands/redisinfra-stacks # the program in stacks/
plugins:
  providers:
    - name: redisinfra
      path: infra/commands
