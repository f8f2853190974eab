// A stand-in for the SDK that `pulumi package add redisinfra` generates. With that SDK, delete this file and import
// "@redisinfra/redisinfra": it has all five components, with types for all inputs and outputs.
import * as pulumi from "@pulumi/pulumi";

export class RedisCluster extends pulumi.ComponentResource {
    declare readonly namespace: pulumi.Output<string>;
    declare readonly endpoint: pulumi.Output<string>;
    declare readonly connectionString: pulumi.Output<string>;

    constructor(name: string, args: pulumi.Inputs, options?: pulumi.ComponentResourceOptions) {
        const outputs = { namespace: undefined, endpoint: undefined, connectionString: undefined };
        super("redisinfra:index:RedisCluster", name, { ...outputs, ...args }, options, true);
    }
}
