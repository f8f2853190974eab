// Follows the example of a worker in docs/reference/clients.md. It is busy most of the time.
async function handle(job) {
  console.log(`${job} ok 0`);
  await new Promise(resolve => setTimeout(resolve, 1000));
}

for (const tag of ["a", "b", "c"]) {
  const queue = `{${tag}}:jobs:${process.pid}`;
  const jobs = Array(1000).fill(tag);
  await (redis.rpush ? redis.rpush(queue, jobs) : redis.rPush(queue, jobs));
  work(queue);
}
