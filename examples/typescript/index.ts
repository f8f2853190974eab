import * as kubernetes from "@pulumi/kubernetes";
import * as random from "@pulumi/random";
import * as redisinfra from "./redisinfra";

// A secret that isn't known in the first preview.
const password = new random.RandomPassword("orders", { length: 32, special: false });

const orders = new redisinfra.RedisCluster("orders", {
    shards: 3,
    replicasPerShard: 1,
    password: password.result,
    resources: { cpu: "50m", memory: "128Mi" },
    storage: { claims: { size: "1Gi" } },
});

// Pulumi creates this Secret when the cluster works, and deletes it before the cluster.
new kubernetes.core.v1.Secret("shop", {
    metadata: { name: "shop", namespace: orders.namespace },
    stringData: { redis: orders.connectionString },
});

export const endpoint = orders.endpoint;
export const connectionString = orders.connectionString;
