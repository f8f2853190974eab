using System.Collections.Concurrent;
using RedisInfra.Components.Tests.Backups;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Provider.Health;

namespace RedisInfra.Components.Tests.Health;

/// <summary>The real reader with few permissions, and with many shards.</summary>
public sealed class ObjectReaderTests
{
    public static TheoryData<string> Names => TamperTests.Names;

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Read_PermissionsInOneNamespaceOnly_IsOkAndSaysWhatItCannotSee(string variant)
    {
        var health = await EvaluateAsync(variant, Kinds.Node, Kinds.Volume);

        Assert.True(health.Level == HealthLevel.Ok, string.Join('\n', health.Findings));
        Assert.Contains(health.Findings, note => note.Message.Text.Contains("get on nodes"));
    }

    [Theory]
    [InlineData(Kinds.Pod, "list on pods")]
    [InlineData(Kinds.StatefulSet, "list on statefulsets")]
    [InlineData(Kinds.Service, "list on services")]
    [InlineData(Kinds.EndpointSlice, "list on endpointslices")]
    [InlineData(Kinds.Pvc, "list on persistentvolumeclaims")]
    [InlineData(Kinds.Secret, "get on secrets")]
    public async Task Read_KindInTheNamespaceIsForbidden_IsUnknownAndNamesThePermission(string kind, string permission)
    {
        var health = await EvaluateAsync("cluster default", kind);

        Assert.Equal(HealthLevel.Unknown, health.Level);
        var finding = Assert.Single(health.Findings, found => found.Level != HealthLevel.Ok);
        Assert.Contains(permission, finding.Message.Text);
    }

    /// <summary>No PersistentVolume is returned before many have been requested.</summary>
    [Fact]
    public async Task Read_100Shards_ListsObjectsAndRequestsManyVolumesAtOnce()
    {
        var deployed = new DeployedVariant(await ClusterRun.OfAsync(new RedisClusterArgs { Shards = 100 }));
        var otherKinds = new ConcurrentBag<string>();
        var manyRequested = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var volumes = 0;
        deployed.Api.Cluster.Delay = request =>
        {
            if (request.Kind != Kinds.Volume)
            {
                otherKinds.Add(request.Kind);
                return Task.CompletedTask;
            }

            if (Interlocked.Increment(ref volumes) == Concurrently.Limit)
                manyRequested.SetResult();
            return manyRequested.Task;
        };

        var observation = await ReadAsync(deployed).WaitAsync(TimeSpan.FromMinutes(2), TimeProvider.System);

        Assert.Empty(observation.Gaps);
        Assert.Equal(observation.Pods.Length, volumes);
        Assert.True(otherKinds.Count <= Concurrently.Limit, string.Join(' ', otherKinds));
    }

    [Fact]
    public async Task Read_LocalClockIsBehind_ReportsOverdueBackups()
    {
        var run = await ClusterRun.OfAsync(new RedisClusterArgs { Backups = ArgsTests.Usual() });
        var deployed = new DeployedVariant(run);
        deployed.Api.Cluster.ClockOffset = TimeSpan.FromDays(3);

        var health = DeploymentHealth.Evaluate(deployed.Declared, await ReadAsync(deployed));

        Assert.Contains(health.Findings, finding => finding.Message.Code == "RI7010");
    }

    [Fact]
    public async Task Read_NothingDeclaresARestore_FindsTheRecordOfTheCommand()
    {
        var deployed = new DeployedVariant(await ClusterRun.OfAsync(new RedisClusterArgs()));
        Assert.Empty((await ReadAsync(deployed)).UnfinishedRestores);

        var summary = Convert.ToBase64String("backup one"u8);
        deployed.Api.Create(Kinds.Secret, "cache-restore", new { data = new { unfinished = summary } });

        Assert.Equal(("cache-restore", "backup one"), Assert.Single((await ReadAsync(deployed)).UnfinishedRestores));
    }

    private static async Task<DeploymentHealth> EvaluateAsync(string variant, params string[] forbidden)
    {
        var deployed = await TamperTests.DeployAsync(variant);
        deployed.Api.Cluster.Forbidden = forbidden;
        return DeploymentHealth.Evaluate(deployed.Declared, await ReadAsync(deployed));
    }

    private static Task<Observation> ReadAsync(DeployedVariant deployed) =>
        new ObjectReader(deployed.Api.Cluster.Open(deployed.Api.Namespace), deployed.Api.Namespace, TimeProvider.System)
            .ReadAsync(deployed.Declared, CancellationToken.None);
}
