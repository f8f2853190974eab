#!/bin/bash
# topologies.sh: deploys each topology with the redisinfra on the PATH, changes each, and checks that the keys stay.
# Then it restores deleted keys from a backup. It creates the namespace smoke, and deletes it unless a step fails.
# ENGINE and ENGINE_VERSION replace the default image of Redis.
# PREVIOUS is the redisinfra of an earlier release, which then deploys the stack for an upgrade.
set -euxo pipefail
here=$(dirname "$(readlink -f "$0")")
cd "$(mktemp -d)"
printf 'name: redis-infra\nruntime: dotnet\n' > Pulumi.yaml
cp "$here/Pulumi.smoke.yaml" .

kubectl create namespace smoke
kubectl --namespace smoke create --filename "$here/backups.yaml"
redisinfra stack init smoke
# The lab builds its own images, and its ZooKeeper has no Prometheus provider.
if [ "$(kubectl config current-context)" = lab ]; then
  redisinfra config set --stack smoke --path redis-infra:images.twemproxy docker.io/lab/twemproxy:0.5-debian12
  redisinfra config rm --stack smoke --path redis-infra:redis.zookeeper.monitoring
fi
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
redisinfra config set --stack smoke --path redis-infra:redis.valkey.shards 4
redisinfra config set --stack smoke --path redis-infra:redis.zookeeper.resources.memory 640Mi
redisinfra up --stack smoke --yes
"$here/keys.sh" read

for name in cluster valkey; do
  redisinfra backup run "$name" --stack smoke
  redisinfra backup verify "$name" --stack smoke
  "$here/keys.sh" delete "$name"
  redisinfra restore "$name" --backup latest --stack smoke --yes
  "$here/keys.sh" read "$name"
done

redisinfra status --stack smoke
redisinfra destroy --stack smoke --yes
kubectl delete namespace smoke
