// ioredis, node-redis or BullMQ, as the first argument says.
import { setTimeout as sleep } from "node:timers/promises";

const env = process.env;
const [library, mode] = process.argv.slice(2);
const address = { host: env.REDIS__host, port: Number(env.REDIS__port) };
const login = { username: env.REDIS__username, password: env.REDIS__password };
const ca = env.REDIS__certificates;
const name = env.REDIS__masterName;
const sentinels = env.REDIS__sentinels?.split(",")
  .map(sentinel => sentinel.split(":")).map(([host, port]) => ({ host, port: Number(port) }));

const report = (lane, text) => console.log(lane, text.replaceAll("\n", " "));

// These events only tell of a connection that the library restores. Requests report their own failures.
const ignore = () => {};

async function ioredis(more = {}) {
  const { Cluster, Redis } = await import("ioredis");
  const options = { ...login, tls: { ca }, ...more };
  const create = {
    one: () => new Redis({ ...address, ...options }),
    twemproxy: () =>
      new Redis({ ...address, ...options, protocol: 2, enableReadyCheck: false, disableClientInfo: true }),
    cluster: () => new Cluster([address], { redisOptions: options, dnsLookup: (host, done) => done(null, host) }),
    sentinels: () => new Redis({
      ...options, name, sentinels, sentinelUsername: login.username, sentinelPassword: login.password,
      sentinelTLS: { ca }, enableTLSForSentinelMode: true,
    }),
  };
  return create[mode]().on("error", ignore);
}

async function nodeRedis() {
  const { createClient, createCluster, createSentinel } = await import("redis");
  const options = { ...login, socket: { tls: true, ca } };
  const direct = { ...options, socket: { ...options.socket, ...address } };
  const create = {
    one: () => createClient(direct),
    twemproxy: () => createClient({ ...direct, RESP: 2, disableClientInfo: true }),
    cluster: () => createCluster({ rootNodes: [{ socket: address }], defaults: options }),
    sentinels: () => createSentinel({
      name, sentinelRootNodes: sentinels, sentinelClientOptions: options, nodeClientOptions: options,
    }),
  };
  const client = create[mode]().on("error", ignore);
  await client.connect();
  return client;
}

// With isOneWay, the lane only succeeds where the message or the job arrives.
async function repeat(lane, pause, request, isOneWay = false) {
  for (let number = Date.now(); ; number++) {
    try {
      await request(number);
      if (!isOneWay) report(lane, `ok ${number}`);
    } catch (error) {
      report(lane, `error ${error.message}`);
    }
    await sleep(pause);
  }
}

async function runJobs() {
  const { Queue, Worker } = await import("bullmq");
  const queue = new Queue(`{${env.LIST}}`, { connection: await ioredis() }).on("error", ignore);
  const work = async job => report("jobs", `ok ${job.data}`);
  // BullMQ demands this setting of a worker's connection.
  new Worker(`{${env.LIST}}`, work, { connection: await ioredis({ maxRetriesPerRequest: null }) })
    .on("error", error => error.name === "ReplyError" && report("jobs", `error ${error.message}`));
  repeat("jobs", 200, number => queue.add("job", number, { removeOnComplete: true }), true);
}

async function runClient(connect) {
  const redis = await connect();
  const push = (redis.rpush ?? redis.rPush).bind(redis);
  const keys = Array.from({ length: 100 }, (_, index) => `${env.LIST}:bulk:${index}`);
  repeat("writer", 100, number => push(`${env.LIST}:${number % 8}`, `${number}`));
  repeat("pipeline", 300, () => Promise.all(keys.map(key => redis.set(key, "x".repeat(1000)))));
  if (mode === "twemproxy") return;

  const subscriber = await connect();
  const received = number => report("subscriber", `ok ${number}`);
  if (connect === ioredis) await subscriber.on("message", (_, number) => received(number)).subscribe(env.LIST);
  else await subscriber.subscribe(env.LIST, received);
  repeat("subscriber", 200, number => redis.publish(env.LIST, `${number}`), true);
}

await (library === "BullMQ" ? runJobs() : runClient(library === "ioredis" ? ioredis : nodeRedis));
