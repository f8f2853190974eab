// The application of ../Program.cs with ioredis and its default settings: the same commands, and the same answers.
const readline = require('node:readline');
const { setTimeout: sleep } = require('node:timers/promises');
const Redis = require('ioredis');

const [keys, writers, pauseMs, retryMs] = [Number(process.argv[2]), 8, 15, 250];
// twemproxy closes the connection after HELLO, CLIENT and INFO.
const twemproxy = { protocol: 2, disableClientInfo: true, enableReadyCheck: false };
const report = { Writes: 0, SlowestMs: 0 };
const lost = [];
let redis, writing, isStopping;

function connect(connectionString) {
  const [address, ...rest] = connectionString.split(',');
  const [host, port] = address.split(':');
  const { password, serviceName: name, proxy, cluster } = Object.fromEntries(rest.map(option => option.split('=')));
  redis = cluster ? new Redis.Cluster([{ host, port }], { redisOptions: { password } })
    : new Redis(name ? { sentinels: [{ host, port }], name, password, sentinelPassword: password }
      : { host, port, password, ...(proxy && twemproxy) });
  redis.on('error', () => {});
  return redis.get('nothing');
}

async function again(command) {
  for (;;) {
    try {
      return Number(await command());
    } catch {
      await sleep(retryMs);
    }
  }
}

async function write(writer) {
  const key = number => `${process.pid}:${writer}:${number % keys}`;
  let number = 0;
  while (!isStopping) {
    await sleep(pauseMs);
    const start = performance.now();
    number++;
    // An earlier try may have been done without being acknowledged.
    const old = await again(() => redis.getset(key(number), number));
    if (number > keys && old !== number - keys && old !== number) lost.push(`${key(number)}: ${old}`);
    report.Writes++;
    report.SlowestMs = Math.max(report.SlowestMs, Math.round(performance.now() - start));
  }

  for (let last = Math.max(1, number - keys + 1); last <= number; last++) {
    if (await again(() => redis.get(key(last))) !== last) lost.push(`${key(last)} isn't ${last}`);
  }
}

(async () => {
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const [command, connectionString] = line.split(' ');
    if (command === 'connect') {
      await connect(connectionString);
      writing = Promise.all(Array.from({ length: writers }, (_, writer) => write(writer)));
    } else if (command === 'stop') {
      isStopping = true;
      await writing;
      report.Lost = lost;
    }

    console.log(JSON.stringify(report));
  }
})();
