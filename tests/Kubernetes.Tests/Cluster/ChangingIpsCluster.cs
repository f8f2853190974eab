namespace Kubernetes.Tests.Cluster;

/// <summary>The example cluster-changing-ips, made by <c>up</c>, with keys that must stay.</summary>
public sealed class ChangingIpsCluster : ProjectFixture
{
    private const int Keys = 1000;
    private readonly Random _values = new(3);

    internal LiveCluster Cluster { get; private set; } = null!;

    /// <summary>Each with the value that was acknowledged.</summary>
    internal Dictionary<string, string> Values { get; } = [];

    protected override async Task SetUpAsync()
    {
        Cluster = new LiveCluster(Project);
        Project.WriteScenario("cluster-changing-ips");
        (await Project.UpAsync()).Succeeded();
        await Cluster.IsWholeAsync(CliProject.Limit);
        await using var client = new KeyClient(Cluster);
        for (var key = 0; key < Keys; key++)
        {
            Values[$"key:{key}"] = $"{_values.Next()}";
            await client.SetAsync($"key:{key}", Values[$"key:{key}"]);
        }
    }

    /// <summary>The keys that haven't their value.</summary>
    internal async Task<IReadOnlyList<string>> FindLostAsync()
    {
        await using var client = new KeyClient(Cluster);
        List<string> lost = [];
        foreach (var (key, value) in Values)
        {
            if (await client.GetAsync(key) != value)
                lost.Add(key);
        }

        return lost;
    }
}
