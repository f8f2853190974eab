// Follows an example of docs/reference/clients.md. ioredis emits messages, and node-redis passes them to a listener.
const print = () => console.log("subscriber ok 0");
redis.on("message", print);
await redis.subscribe("example", print);
