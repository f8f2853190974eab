// A server with the options of a component. The tests' Pulumi CLI doesn't pass aliases to a provider.
const pulumi = require("@pulumi/pulumi");
const kubernetes = require("@pulumi/kubernetes");

const stack = new pulumi.Config("kubernetes");
const context = process.env.CONTEXT;
const provider = new kubernetes.Provider("own", { context });
const before = new kubernetes.core.v1.ConfigMap("before", { metadata: { namespace: stack.require("namespace") } });
const first = new pulumi.ComponentResource("test:index:First", "first");

new pulumi.ComponentResource(
    "redisinfra:index:RedisStandalone", "cache",
    { resources: { cpu: "20m", memory: "128Mi" }, storage: { claims: { size: "100Mi" } } },
    { providers: [provider], dependsOn: [before], parent: first, protect: true }, true);
