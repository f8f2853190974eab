// A Sentinel set under a transform that labels every Kubernetes object. SIZE is the size of its PVCs. With REPLICAS,
// the transform also sets the size of the StatefulSets.
const pulumi = require("@pulumi/pulumi");

function transform({ type, props, opts }) {
    if (!type.startsWith("kubernetes:"))
        return undefined;
    props.metadata.labels = { ...props.metadata.labels, team: "shop" };
    // The official SDK hands over the spec as an output, and an assignment to a property of that would do nothing.
    if (process.env.REPLICAS && type.endsWith(":StatefulSet"))
        props.spec = pulumi.output(props.spec).apply(spec => ({ ...spec, replicas: Number(process.env.REPLICAS) }));
    return { props, opts };
}

pulumi.runtime.registerResourceTransform(transform);
new pulumi.ComponentResource(
    "redisinfra:index:RedisSentinel", "cache",
    {
        replicas: 1,
        placement: { faultTolerance: "none" },
        resources: { cpu: "20m", memory: "128Mi" },
        storage: { claims: { size: process.env.SIZE } },
    },
    {}, true);
