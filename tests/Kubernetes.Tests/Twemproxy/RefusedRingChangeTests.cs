namespace Kubernetes.Tests.Twemproxy;

/// <summary>What would stop a change of the ring is found before a pod is created or a key moves.</summary>
public sealed class RefusedRingChangeTests : ProjectFixture
{
    private const int Keys = 200;
    private const int LargeKeys = 90;
    private const int Port = 22121;
    private const string ShardLabel = "redisinfra.io/pool=alpha";

    [LabFact]
    public async Task Up_MisplacedKeysOrTooLittleMemory_IsRefusedInThePreview()
    {
        Declare(shards: 2);
        (await Project.UpAsync()).Succeeded();
        await using var client = await Project.ConnectAsync("q", Port);
        await client.WriteAsync("key", Keys, Poll.Healing);

        var code = await ScaleOutWithMisplacedKeyAsync();
        await client.HasAllAsync("key", Keys);

        // The code was for the scale-out only. The large values fit three shards, but not one.
        await MisplaceAsync(shards: 3);
        var large = new string('x', 100_000);
        foreach (var key in Enumerable.Range(0, LargeKeys).Select(i => $"large:{i}"))
            await Poll.UntilAsync(() => client.TrySetAsync(key, large), Poll.Healing, () => $"{key} is acknowledged");
        Declare(shards: 1, $"allowDataLoss: {code}");
        (await Project.RunAsync("preview")).Failed("RI3442 ", "RI3206 ");
    }

    private async Task<string> ScaleOutWithMisplacedKeyAsync()
    {
        await MisplaceAsync(shards: 2);
        Declare(shards: 3);
        var code = (await Project.RunAsync("preview")).Failed("RI3442 ", "misplaced").Consent;
        var unpreviewed = (await Project.RunAsync("up", "--yes", "--skip-preview")).Failed("RI3442 ");
        Assert.Equal(code, unpreviewed.Consent);
        Assert.Equal(2, (await Project.PodsAsync(ShardLabel)).Count);

        Declare(shards: 3, $"allowDataLoss: {code}");
        (await Project.RunAsync("up", "--yes", "--fail-on", "data-loss")).Refused("up deletes the misplaced keys");
        (await Project.UpAsync()).Succeeded();
        return code;
    }

    /// <summary>Writes one key to every shard, so that all copies but one are misplaced.</summary>
    private async Task MisplaceAsync(int shards)
    {
        for (var shard = 0; shard < shards; shard++)
            await Project.RedisAsync($"q-alpha-{shard}", "SET misplaced value");
    }

    private void Declare(int shards, string more = "") => Project.WriteDeployment("q", $$"""
        topology: twemproxy
        proxy: { replicas: 2, resources: { cpu: 20m, memory: 64Mi } }
        pools:
          alpha:
            shards: {{shards}}
            hash: murmur
            resources: { cpu: 20m, memory: 64Mi }
            {{more}}
        """);
}
