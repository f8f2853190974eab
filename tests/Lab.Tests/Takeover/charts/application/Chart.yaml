apiVersion: v2
name: application
version: 1.0.0
description: An application that has Redis as a dependency.
dependencies:
  - { name: redis, version: 1.0.0, condition: redis.enabled }
