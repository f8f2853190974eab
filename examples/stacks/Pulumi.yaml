name: redis-infra
description: Example stacks. See docs/reference/example-stacks.md.
runtime: { name: dotnet, options: { binary: redisinfra-stacks } }
