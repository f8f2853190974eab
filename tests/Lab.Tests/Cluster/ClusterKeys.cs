namespace Lab.Tests.Cluster;

/// <summary>Writes keys to a Redis Cluster, and reads them back.</summary>
internal static class ClusterKeys
{
    private const int Keys = 500;

    public static async Task WriteKeysAsync(this LiveCluster cluster)
    {
        await using var client = new KeyClient(cluster);
        for (var i = 0; i < Keys; i++)
            await client.SetAsync($"key:{i}", $"{i}");
    }

    public static async Task HasKeysAsync(this LiveCluster cluster)
    {
        await using var client = new KeyClient(cluster);
        for (var i = 0; i < Keys; i++)
            Assert.Equal($"{i}", await client.GetAsync($"key:{i}"));
    }

    /// <summary>Starts a light workload, and waits until it has written each of its keys.</summary>
    public static async Task<Workload> StartWritingAsync(this LiveCluster cluster)
    {
        var workload = await Workload.StartAsync(cluster, keys: 50, TimeSpan.FromMilliseconds(50));
        await workload.HasAllKeysAsync(Poll.Healing);
        return workload;
    }

    /// <summary>Waits for more writes, stops the workload, and reads its keys back.</summary>
    public static async Task HasLostNothingAsync(this Workload workload)
    {
        await workload.GoesOnAsync(Poll.Healing);
        Assert.Empty(await workload.FindLostAsync());
    }

    /// <summary>redis-cli writes to several shards through the external address of one member.</summary>
    public static async Task RedirectsClientsOutsideAsync(this CliProject project)
    {
        // If this client could reach pods, a redirect to a pod's IP would pass.
        var pod = (await project.PodsAsync())[0].Address;
        var direct = await Lab.RunOutsideAsync("timeout", "10", "redis-cli", "-h", pod, "PING");
        Assert.Contains("Network is unreachable", direct.Output);

        var first = (await project.OutputAsync("endpoints", "orders/external"))!.Split(',')[0];
        var password = await project.SecretAsync("orders-auth", "password");
        foreach (var key in "abc")
        {
            var (_, output) = await Lab.RunOutsideAsync(
                "redis-cli", "-c", "-u", $"rediss://{first}", "--insecure", "--no-auth-warning", "--pass", password,
                "SET", $"{key}", "1");
            Assert.Equal("OK", output.Trim());
        }
    }
}
