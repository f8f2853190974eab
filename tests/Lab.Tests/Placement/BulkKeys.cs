namespace Lab.Tests.Placement;

/// <summary>So many keys in a Redis Cluster that moving them lasts long enough to be observed.</summary>
internal static class BulkKeys
{
    public const int Count = 100_000;

    /// <summary>Writes the keys as <see cref="ProxyClient"/> does. Each master takes its own.</summary>
    public static async Task WriteAsync(LiveServers servers)
    {
        const int Batch = 10_000;
        const string Script = """
            #!lua flags=allow-cross-slot-keys
            for i = tonumber(ARGV[1]), tonumber(ARGV[2]) do redis.pcall('SET', 'key:' .. i, 'value-' .. i) end
            return 'written'
            """;
        foreach (var master in await servers.MastersAsync())
        {
            for (var first = 0; first < Count; first += Batch)
            {
                var last = first + Batch - 1;
                Assert.Equal("written", await servers.AskAsync(master, "EVAL", Script, "0", $"{first}", $"{last}"));
            }
        }
    }

    /// <summary>Checks that clients find each key with its value at exactly one master.</summary>
    /// <returns>The number of these keys at each master.</returns>
    public static async Task<List<int>> AssertAllAsync(CliProject project, string name)
    {
        var password = await project.SecretAsync($"{name}-auth", "password");
        List<int> found = [];
        foreach (var master in await new LiveServers(project, name).MastersAsync())
        {
            await using var client = new ProxyClient(master.Address, LiveCluster.RedisPort, password);
            found.Add(await client.CountAsync("key", Count));
        }

        Assert.Equal(Count, found.Sum());
        return found;
    }
}
