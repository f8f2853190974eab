name: redis-infra
description: Seven example stacks. See docs/reference/example-stacks.md.
runtime: { name: dotnet, options: { binary: redisinfra-stacks } }
