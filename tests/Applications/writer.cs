// Follows an example of docs/reference/clients.md.
await Task.WhenAll("abc".Select(async tag =>
{
    while (true)
    {
        try
        {
            await redis.GetSubscriber().PublishAsync(RedisChannel.Literal("example"), "", CommandFlags.FireAndForget);
            Console.WriteLine($"{tag} ok {await redis.GetDatabase().StringIncrementAsync($"{{{tag}}}:example")}");
        }
        catch (Exception error) when (error is RedisException or TimeoutException)
        {
            Console.WriteLine($"{tag} error {error.Message}");
        }

        await Task.Delay(TimeSpan.FromSeconds(1));
    }
}));
