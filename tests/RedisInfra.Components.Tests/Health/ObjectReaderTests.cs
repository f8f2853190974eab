using System.Collections.Concurrent;
using System.Text;
using RedisInfra.Components.Tests.Backups;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Health.Rules;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Health;
using RedisInfra.Provider.Shared;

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
    public async Task Read_NameEndsInRestore_FindsNoRestore()
    {
        var run = await ClusterRun.OfAsync(() => _ = new RedisCluster("drill-restore", new()));

        Assert.Empty((await ReadAsync(new DeployedVariant(run))).WaitingRestores);
    }

    [Theory]
    [InlineData("latest", 0, false)]
    [InlineData("latest", 1, true)]
    [InlineData("20261227T120000Z-3f9a1c", 0, true)]
    public async Task Read_RestoreHasFinished_WaitsIfAnotherOneIsDeclared(string backup, int shard, bool isWaiting)
    {
        var finished = await DeployAsync("latest", 0);
        var check = finished.Mocks.Requests.Single(request => request.Name == "cache-restore-check");
        var settings = SpecJson.Read<RestoreSpec>(FakeKubernetes.ToJson(check.Inputs)["spec"]).Settings;
        var record = new RestoreRecord(
            settings.Restore!.Describe(settings.Place), new("", default, 0) { Id = backup }, RestoreStage.Finished);
        var json = Encoding.UTF8.GetBytes(BackupJson.Write(record));
        var deployed = new DeployedVariant(await DeployAsync(backup, shard));
        deployed.Api.Create(
            Kinds.Secret, "cache-restore", new { data = new { record = Convert.ToBase64String(json) } });

        Assert.Equal(isWaiting, (await ReadAsync(deployed)).WaitingRestores.Contains("cache-restore"));

        static Task<ClusterRun> DeployAsync(string backup, int shard) => ClusterRun.OfAsync(new RedisClusterArgs
        {
            Restore = new() { From = ArgsTests.Usual().To, Backup = backup, Shards = [shard] },
        });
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
