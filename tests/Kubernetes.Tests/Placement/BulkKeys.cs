namespace Kubernetes.Tests.Placement;

/// <summary>So many keys that moving or restoring them lasts long enough to be observed.</summary>
internal static class BulkKeys
{
    public const int Count = 100_000;

    /// <summary>Writes the keys as <see cref="ProxyClient"/> does. In a cluster, each master takes its own.</summary>
    public static async Task WriteAsync(LiveServers servers, int count = Count)
    {
        const int Batch = 10_000;
        const string Script = """
            #!lua flags=allow-cross-slot-keys
            for i = tonumber(ARGV[1]), tonumber(ARGV[2]) do redis.pcall('SET', 'key:' .. i, 'value-' .. i) end
            return 'written'
            """;
        foreach (var master in await servers.MastersAsync())
        {
            for (var first = 0; first < count; first += Batch)
            {
                var last = Math.Min(first + Batch, count) - 1;
                Assert.Equal("written", await servers.AskAsync(master, "EVAL", Script, "0", $"{first}", $"{last}"));
            }
        }
    }

    /// <summary>Checks that clients find each key with its value at exactly one master of a cluster.</summary>
    public static async Task AssertAllInClusterAsync(CliProject project, string name, int count = Count)
    {
        var password = await project.SecretAsync($"{name}-auth", "password");
        var found = 0;
        foreach (var master in await new LiveServers(project, name).MastersAsync())
        {
            await using var client = new ProxyClient(master.Address, LiveCluster.RedisPort, password);
            found += await client.CountAsync("key", count);
        }

        Assert.Equal(count, found);
    }

    /// <summary>The keys of a server; 0 if the server doesn't answer.</summary>
    public static async Task<int> CountAsync(LiveServers servers, NodePod pod) =>
        int.TryParse(await servers.AskAsync(pod, "DBSIZE"), out var keys) ? keys : 0;
}
