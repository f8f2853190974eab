# This example isn't run by the tests of RedisInfra: their Pulumi CLI has no YAML runtime.
name: yaml
description: A Sentinel set from Pulumi YAML
runtime: yaml

resources:
  sessions:
    type: redisinfra:RedisSentinel
    properties:
      resources: { cpu: 100m, memory: 512Mi }
      storage: { claims: { size: 2Gi } }
      tls: {}

outputs:
  endpoint: ${sessions.endpoint}
  connectionString: ${sessions.connectionString}
