#!/bin/bash
# topologies.sh: deploys each topology with the redisinfra on the PATH, changes each, and checks that the keys stay.
# ENGINE and ENGINE_VERSION replace the default image of Redis.
# PREVIOUS is the redisinfra of an earlier release, which then deploys the stack for an upgrade.
set -euxo pipefail
here=$(dirname "$(readlink -f "$0")")
cd "$(mktemp -d)"
printf 'name: redis-infra\nruntime: dotnet\n' > Pulumi.yaml
cp "$here/Pulumi.smoke.yaml" .

redisinfra stack init smoke
if [ -n "${ENGINE_VERSION:-}" ]; then
  for name in cluster plain sentinel standalone twemproxy; do
    redisinfra config set --stack smoke --path "redis-infra:redis.$name.engine" "$ENGINE"
    redisinfra config set --stack smoke --path "redis-infra:redis.$name.version" "$ENGINE_VERSION"
  done
fi
"${PREVIOUS:-redisinfra}" up --stack smoke --yes
"$here/keys.sh" write

if [ -n "${PREVIOUS:-}" ]; then
  for tool in redisinfra "$PREVIOUS"; do
    "$tool" up --stack smoke --yes
    "$here/keys.sh" read
  done
fi

redisinfra config set --stack smoke --path redis-infra:redis.cluster.shards 4
redisinfra config set --stack smoke --path redis-infra:redis.sentinel.resources.memory 320Mi
redisinfra config set --stack smoke --path redis-infra:redis.standalone.resources.memory 320Mi
redisinfra config set --stack smoke --path redis-infra:redis.twemproxy.pools.main.shards 3
redisinfra config set --stack smoke --path redis-infra:redis.zookeeper.resources.memory 640Mi
redisinfra up --stack smoke --yes
"$here/keys.sh" read

redisinfra status --stack smoke
redisinfra destroy --stack smoke --yes
