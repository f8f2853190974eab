# This example isn't run by the tests of RedisInfra: their Pulumi CLI can't generate a Python SDK.
# `pulumi package add redisinfra` generates pulumi_redisinfra.
import pulumi
import pulumi_redisinfra as redisinfra

cache = redisinfra.RedisStandalone(
    "cache",
    password=pulumi.Config().require_secret("password"),
    resources={"cpu": "100m", "memory": "512Mi"},
    storage={"claims": {"size": "2Gi"}},
)

pulumi.export("endpoint", cache.endpoint)
pulumi.export("connection_string", cache.connection_string)
