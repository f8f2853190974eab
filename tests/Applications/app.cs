// StackExchange.Redis: a writer and a subscriber. The benchmark builds this file once for each version of the package.
using System.Security.Cryptography.X509Certificates;
using StackExchange.Redis;

var options = ConfigurationOptions.Parse(Binding("connectionString"));
var policy = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust };
policy.CustomTrustStore.ImportFromPem(Binding("certificates"));
policy.RevocationMode = X509RevocationMode.NoCheck;
options.SslClientAuthenticationOptions = host => new() { TargetHost = host, CertificateChainPolicy = policy };
if (args[0] == "sentinels")
{
    options.EndPoints.Clear();
    foreach (var sentinel in Binding("sentinels").Split(','))
        options.EndPoints.Add(sentinel);
    options.ServiceName = Binding("masterName");
}

var redis = await ConnectionMultiplexer.ConnectAsync(options);
var list = Environment.GetEnvironmentVariable("LIST")!;
var writer = RepeatAsync("writer", async number =>
{
    await redis.GetDatabase().ListRightPushAsync($"{list}:{number % 8}", number);
    Console.WriteLine($"writer ok {number}");
});
if (args[0] != "twemproxy")
{
    var channel = RedisChannel.Literal(list);
    await redis.GetSubscriber().SubscribeAsync(channel, (_, number) => Console.WriteLine($"subscriber ok {number}"));
    _ = RepeatAsync("subscriber", number => redis.GetSubscriber().PublishAsync(channel, number));
}

await writer;

static string Binding(string key) => Environment.GetEnvironmentVariable($"REDIS__{key}")!;

// Requests don't wait for each other, as in a web server.
static async Task RepeatAsync(string lane, Func<long, Task> request)
{
    using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
    for (var number = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds(); ; number++)
    {
        await timer.WaitForNextTickAsync();
        _ = TryAsync(number);
    }

    async Task TryAsync(long number)
    {
        try
        {
            await request(number);
        }
        catch (Exception error)
        {
            Console.WriteLine($"{lane} error {error.GetType().Name} {error.Message.ReplaceLineEndings(" ")}");
        }
    }
}
