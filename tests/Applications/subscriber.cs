// Follows an example of docs/reference/clients.md.
await redis.GetSubscriber().SubscribeAsync(
    RedisChannel.Literal("example"), (_, _) => Console.WriteLine("subscriber ok 0"));
await Task.Delay(Timeout.Infinite);
