using Redis.Tests.Harness;
using RedisInfra.Redis.Files;

namespace Redis.Tests.Servers;

public sealed class LiveSettingsTests
{
    /// <summary>A directive that some version doesn't take up while it runs would need a restart.</summary>
    [PinnedServersTheory]
    [InlineData(TestServers.System)]
    [InlineData(TestServers.Redis74)]
    [InlineData(TestServers.Redis88)]
    [InlineData(TestServers.Valkey91)]
    public async Task Names_AreAcceptedByRunningServers_AndHaveTheirDefaults(string version)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        var folder = ServerFolder.Create("redisinfra-settings-");
        var valkeyVersion = version == TestServers.Valkey91 ? "9.1" : "";
        var port = FreePorts.Next();
        using (var server = RedisServer.Start(version, folder, port, "--port", $"{port}", "--save", ""))
        {
            await server.WaitUntilListeningAsync(deadline.Token);
            var known = 0;
            var live = KnownDirectives.Names.Where(KnownDirectives.IsLive).ToList();
            foreach (var name in live)
            {
                var lines = (await RedisCli.RunAsync(deadline.Token, ["-p", $"{port}", "CONFIG", "GET", name]))
                    .TrimEnd('\n').Split('\n');
                if (lines[0] != name)
                    continue;
                known++;
                var value = lines.Length > 1 ? lines[1] : "";
                Assert.Equal((name, value), (name, KnownDirectives.DefaultOf(name, valkeyVersion)));
                var reply = await RedisCli.RunAsync(deadline.Token, ["-p", $"{port}", "CONFIG", "SET", name, value]);
                Assert.Equal($"{name}: OK", $"{name}: {reply.Trim()}");
            }

            Assert.InRange(known, live.Count - 3, live.Count);
        }

        Directory.Delete(folder, recursive: true);
    }
}
