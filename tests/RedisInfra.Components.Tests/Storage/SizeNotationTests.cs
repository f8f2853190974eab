using System.Text.Json;
using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Storage;

/// <summary>The providers would disagree on whether another notation is a change, so they never see one.</summary>
public sealed class SizeNotationTests
{
    [Fact]
    public async Task Cluster_SameAmountsInAnotherNotation_HasTheSameResources()
    {
        var usual = await DeclareAsync("1Gi", "500m");

        Assert.Equal(usual, await DeclareAsync("1024Mi", "0.5"));
        Assert.Equal(usual, await DeclareAsync("1073741824", "5e-1"));
    }

    private static async Task<string[]> DeclareAsync(string size, string cpu)
    {
        var run = await ClusterRun.OfAsync(new RedisClusterArgs
        {
            Server =
            {
                Storage = new RedisStorage.Claims { Size = size },
                Resources = new() { Memory = size, Cpu = cpu },
            },
        });
        string[] names = ["cache-shard-0", "cache-shard-0-volumes", "cache-data-check"];
        return [.. names.Select(name => JsonSerializer.Serialize(run.Mocks.InputsOf(name)))];
    }
}
