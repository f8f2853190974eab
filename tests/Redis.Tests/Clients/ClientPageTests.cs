using System.Reflection;
using Microsoft.CodeAnalysis;
using RedisInfra.Cli.Common;
using static RedisInfra.Tests.ClientExample;

namespace Redis.Tests.Clients;

/// <summary>Each block of docs/reference/clients.md connects, writes keys of all shards, and reads them.</summary>
public sealed class ClientPageTests : IDisposable
{
    private const string CSharpEnd = """
        await using (redis)
        {
            for (var i = 0; i < 10; i++)
            {
                await redis.GetDatabase().StringSetAsync($"app:{i}", "C#");
                Xunit.Assert.Equal("C#", await redis.GetDatabase().StringGetAsync($"app:{i}"));
            }
        }
        """;

    private const string JavaScriptEnd = """
        for (let i = 0; i < 10; i++) {
          await redis.set(`app:${i}`, `${process.pid}`);
          if (await redis.get(`app:${i}`) !== `${process.pid}`) process.exit(1);
        }
        process.exit(0);
        """;

    private const string PythonEnd = """
        for i in range(10):
            redis.set(f"app:{i}", "Python")
            assert redis.get(f"app:{i}") == b"Python"
        """;

    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromMinutes(5));

    public static TheoryData<string, bool> Topologies => new()
    {
        { "One address", false }, { "Cluster", false }, { "Sentinels", false }, { "twemproxy", false },
        { "One address", true }, { "Cluster", true }, { "Sentinels", true }, { "twemproxy", true },
    };

    public void Dispose() => _deadline.Dispose();

    [Theory]
    [MemberData(nameof(Topologies))]
    public async Task Block_OfEachClient_WritesAndReads(string topology, bool hasTls)
    {
        var node = await ClientLibraries.NodeAsync(_deadline.Token);
        var python = await ClientLibraries.PythonAsync(_deadline.Token);
        using var servers = new BoundServers(hasTls, _deadline.Token);
        await servers.StartAsync(topology);

        foreach (var client in new[] { "ioredis", "node-redis" })
        {
            await RunAsync(
                servers, "-C", node, "node", "--input-type=module", "-e", Code(client, topology) + JavaScriptEnd);
        }

        await RunAsync(servers, "-C", "/", python, "-c", Code("redis-py", topology) + PythonEnd);
        await RunInProcessAsync(servers, $"using System;\n{Code("StackExchange.Redis", topology)}{CSharpEnd}");
    }

    private async Task RunAsync(BoundServers servers, params string[] command)
    {
        var lines = new List<string>();
        string[] variables = [.. servers.Binding.Select(key => $"REDIS__{key.Key}={key.Value}")];
        var exit = await Child.RunAsync(
            "env", [.. command[..2], .. variables, "timeout", "40", .. command[2..]], lines.Add, _deadline.Token);
        Assert.True(exit == 0, $"{command[^1]}\n{string.Join('\n', lines.Take(40))}");
    }

    /// <summary>No other test reads these variables.</summary>
    private async Task RunInProcessAsync(BoundServers servers, string source)
    {
        using var image = new MemoryStream();
        var result = Compiler.Create(OutputKind.ConsoleApplication, source).Emit(image);
        Assert.True(result.Success, string.Join('\n', result.Diagnostics));
        try
        {
            foreach (var (key, value) in servers.Binding)
                Environment.SetEnvironmentVariable($"REDIS__{key}", value);
            await Task.Run(() => Assembly.Load(image.ToArray()).EntryPoint!.Invoke(null, [Array.Empty<string>()]))
                .WaitAsync(_deadline.Token);
        }
        finally
        {
            foreach (var key in servers.Binding.Keys)
                Environment.SetEnvironmentVariable($"REDIS__{key}", null);
        }
    }
}
