using Redis.Tests.Harness;
using RedisInfra.Cli.Common;
using RedisInfra.Components;
using StackExchange.Redis;

namespace Redis.Tests.Security;

/// <summary>The example user of docs/how-to/secure.md, on a real server.</summary>
public sealed class DocumentedUserTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-user-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task ExampleUser_ConnectsAndWrites_ButCanNotUseLua()
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        var page = Path.Combine(Repository.Root, "docs/how-to/secure.md");
        var rules = File.ReadLines(page).Single(line => line.Contains("name: app, rules:")).Split('"')[1];
        var port = FreePorts.Next();
        await File.WriteAllTextAsync(
            Path.Combine(_folder, "redis.conf"),
            $"port {port}\nlogfile log\nuser default off\n{UserLines.Format("app", rules, "secret")}", deadline.Token);
        using var server = RedisServer.Start(_folder, port, "redis.conf");
        await server.WaitUntilListeningAsync(deadline.Token);

        await using var client = await ConnectionMultiplexer.ConnectAsync($"127.0.0.1:{port},user=app,password=secret");

        Assert.True(await client.GetDatabase().StringSetAsync("app:key", "value"));
        foreach (var command in new[] { "FUNCTION LOAD code", "FUNCTION FLUSH", "EVAL code 0", "FCALL name 0" })
        {
            Assert.StartsWith("NOPERM", await RedisCli.RunAsync(
                deadline.Token, ["-p", $"{port}", "--user", "app", "--pass", "secret", .. command.Split(' ')]));
        }
    }
}
