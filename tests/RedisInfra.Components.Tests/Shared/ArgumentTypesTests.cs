using System.Collections;
using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Components.Tests.Harness;
using static RedisInfra.Components.Tests.Rollout.ArgumentChange;

namespace RedisInfra.Components.Tests.Shared;

/// <summary>The ways in which C# programs write arguments.</summary>
public sealed class ArgumentTypesTests
{
    [Fact]
    public async Task Resources_OnlyOneAmountIsSet_TheOtherKeepsTheDefaultOfItsContainer()
    {
        var target = new RedisBackupTarget.S3 { Bucket = "backups" };
        var usual = await RunAsync(new RedisSentinelArgs { Monitoring = new(), Backups = new() { To = target } });

        var partlySet = await RunAsync(new RedisSentinelArgs
        {
            Agent = new() { Resources = new() { Cpu = "10m" } },
            SentinelResources = new() { Memory = "64Mi" },
            Proxy = new() { Resources = new() { Cpu = "250m" } },
            Monitoring = new() { Resources = new() { Memory = "64Mi" } },
            Backups = new() { To = target, Resources = new() { Cpu = "100m" } },
        });

        Assert.Equal(ArgsChanges.Declared(usual), ArgsChanges.Declared(partlySet));
    }

    [Theory]
    [InlineData(3)]
    [InlineData(2, "Shards: ")]
    public async Task Amounts_Malformed_AreRefusedWithAllOtherViolations(int shards, params string[] others)
    {
        var args = new RedisClusterArgs
        {
            Shards = shards,
            Server =
            {
                Resources = { Memory = "2GB", Cpu = "2Gi", CpuLimit = "500M" },
                Storage = new RedisStorage.Claims { Size = "250m" },
            },
            Backups = new() { To = new RedisBackupTarget.S3 { Bucket = "backups" }, ScratchSize = "much" },
        };

        var refusal = await Assert.ThrowsAnyAsync<Exception>(() => RunAsync(args));

        string[] places = [".Memory: ", ".Cpu: ", ".CpuLimit: ", "Storage.Size: ", ".ScratchSize: ", .. others];
        Assert.All(places, place => Assert.Contains(place, refusal.Message));
    }

    /// <summary>An initializer adds to the existing collection, so a default item would stay in it.</summary>
    [Fact]
    public void Collections_OfAllArguments_TakeAnInitializer() => Assert.Empty(
        from type in typeof(RedisInfraArgs).Assembly.GetExportedTypes()
        where type.GetConstructor([]) is not null
        from argument in type.GetProperties()
        where argument.PropertyType.IsAssignableTo(typeof(IEnumerable)) && argument.PropertyType != typeof(string)
        let initial = argument.GetValue(Activator.CreateInstance(type))
        where initial is null or ICollection { Count: > 0 } || argument.PropertyType.GetMember("Add") is []
        select $"{type.Name}.{argument.Name}");

    [Fact]
    public async Task Clients_EmptyNamespaceLabels_AdmitOnlyTheOwnNamespace()
    {
        var client = new RedisClientArgs { NamespaceLabels = new(), PodLabels = { ["app"] = "web" } };

        var run = await RunAsync(new RedisStandaloneArgs { Namespace = "shop", Clients = { client } });

        Assert.Matches("kubernetes.io/metadata.name\"?: shop", ArgsChanges.Declared(run));
    }

    [Fact]
    public async Task Preview_SourceAndExportAreUnknown_DeclaresTheirResources()
    {
        var run = await ClusterRun.OfAsync(Declare, preview: true);

        var names = run.Mocks.Requests.Select(request => request.Name).ToList();
        Assert.Contains("cache-takeover", names);
        Assert.Contains("cache-backup-export-pvc", names);

        static void Declare()
        {
            Input<string> unknown = OutputUtilities.CreateUnknown("");
            _ = new RedisStandalone("cache", new()
            {
                Takeover = new() { Namespace = unknown, Nodes = { unknown }, User = unknown },
                Backups = new() { To = new RedisBackupTarget.Nfs { Server = unknown, Path = unknown } },
            });
        }
    }

    [Fact]
    public void SpreadMasters_OutsideOfACluster_IsRefused() => Assert.Equal(
        ["RI2020 Placement.SpreadMasters"],
        RedisSentinelRules.Check("cache", new() { Placement = { SpreadMasters = false } }).Places());
}
