using RedisInfra.Components.Tests.Harness;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Components.Tests.Storage;

/// <summary>Whatever Pulumi deletes, pods with data and their PVCs only go after a release.</summary>
public sealed class LastGuardTests
{
    private const string DeletedPvcs = "storage: { claims: { size: 8Gi, retentionPolicy: Delete } }";

    /// <summary>Each topology, with the name of one of its StatefulSets with data in Pulumi.</summary>
    public static TheoryData<string, string> Workloads => new()
    {
        { "cluster", "cache-shard-2" },
        { "sentinel", "cache-member" },
        { "standalone", "cache-server" },
        { "twemproxy", "cache-a" },
        { "zookeeper", "cache-server" },
    };

    public static TheoryData<string> Topologies => ["cluster", "sentinel", "standalone", "twemproxy", "zookeeper"];

    [Theory]
    [MemberData(nameof(Workloads))]
    public async Task Delete_OnlyAStatefulSet_KeepsItsPodsAndPvcs(string topology, string set)
    {
        var stack = await FakeStack.DeployAsync(topology, DeletedPvcs);

        var refusal = await RefusesToRemoveAsync(stack, set);

        refusal.Says("RI4673 ", "the pods keep running", "pulumi state repair");
    }

    [Fact]
    public async Task Delete_ServersDoNotAnswer_AreNotTakenForEmpty()
    {
        var stack = await FakeStack.DeployAsync("cluster", FakeStack.Ephemeral);
        stack.Cluster.Agent = (_, _) => new AgentReply(AgentOutcome.Unavailable, "no answer");

        var refusal = await RefusesToRemoveAsync(stack, "cache-shard-2");

        refusal.Says("cache-2-0 doesn't say what it has");
    }

    [Theory]
    [MemberData(nameof(Workloads))]
    public async Task Up_EphemeralPodsHaveLostTheirStatefulSet_AdoptsThemWithoutConsent(string topology, string set)
    {
        var stack = new FakeStack(topology, FakeStack.Ephemeral);
        stack.Servers.KeepsRevisions = true;
        await stack.UpAsync();
        var pods = stack.Versions.Where(version => version.StartsWith($"{Kinds.Pod} ")).ToList();
        await stack.DeleteAsync(set);

        await stack.UpAsync();

        Assert.Empty(pods.Except(stack.Versions));
    }

    [Theory]
    [InlineData("statefulSet", "deployment")]
    [InlineData("deployment", "statefulSet")]
    public async Task Up_EphemeralServerGetsTheOtherKindOfWorkload_IsRefused(string before, string after)
    {
        var cache = $"{FakeStack.Ephemeral}, cache: true";
        var stack = await FakeStack.DeployAsync("standalone", $"{cache}, workload: {before}");

        await stack.RefusesAsync($"workload: {after}", "Workload would change from ");
    }

    /// <summary>Pulumi only deletes the pods when the HealthCheck has passed.</summary>
    [Fact]
    public async Task Up_OrphansAreNoLongerDeclared_GoesOnAndRemovesThem()
    {
        var stack = await FakeStack.DeployAsync("cluster", "shards: 4");
        await stack.DeleteAsync("cache-shard-3");

        await stack.UpAsync("shards: 3");
        var preview = await stack.PreviewAsync("shards: 3");
        stack.Servers.Info["cluster_enabled"] = 1;
        await stack.DeleteAsync("cache-shard-3-volumes");

        preview.Says("RI4909 cache-3-0, cache-3-1: The pod runs without its StatefulSet");
        Assert.Equal(6, stack.Cluster.OfKind(Kinds.Pod).Count);
    }

    [Fact]
    public async Task Delete_ShardWasDrained_DeletesItsPodsAndThenItsPvcs()
    {
        var stack = await FakeStack.DeployAsync("cluster", $"shards: 4, {DeletedPvcs}");
        await stack.UpAsync("shards: 3");
        Assert.NotNull(stack.Cluster.Find(Kinds.Pvc, "data-cache-3-0"));
        stack.Servers.Info["cluster_enabled"] = 1;

        await stack.DeleteAsync("cache-shard-3", "cache-shard-3-volumes");

        Assert.Equal(6, stack.Cluster.OfKind(Kinds.Pod).Count);
        Assert.Equal(6, stack.Cluster.OfKind(Kinds.Pvc).Count);
    }

    [Fact]
    public async Task Up_ShardIsDeclaredAgain_RevokesItsRelease()
    {
        var stack = await FakeStack.DeployAsync("cluster", $"shards: 4, {DeletedPvcs}");
        await stack.UpAsync("shards: 3");

        await stack.UpAsync();

        await RefusesToRemoveAsync(stack, "cache-shard-3");
    }

    [Fact]
    public async Task Up_StatefulSetShrinksAfterItsDrain_DeletesThePvcsThatHaveLeft()
    {
        var stack = await FakeStack.DeployAsync("sentinel", $"replicas: 2, {DeletedPvcs}");

        await stack.UpAsync("replicas: 1");

        Assert.Equal(["data-cache-0", "data-cache-1"], stack.Cluster.OfKind(Kinds.Pvc).Select(pvc => pvc.Name()));
    }

    [Fact]
    public async Task Up_StatefulSetWouldShrinkWithoutADrain_IsRefused()
    {
        var stack = await FakeStack.DeployAsync("sentinel", "replicas: 2");
        stack.Drains = false;

        await stack.UpFailsAsync("replicas: 1", "RI4673 cache-2", "Declare the previous size");
    }

    [Theory]
    [InlineData("cluster", "Topology", "replicasPerShard: 2")]
    [InlineData("twemproxy", "Drain", "shards: 2")]
    [InlineData("sentinel", "Credentials", "maxMemoryPolicy: allkeys-lru")]
    [InlineData("standalone", "Volumes", "storage: { claims: { size: 16Gi } }")]
    public async Task Preview_TargetChangesAResourceWithoutTheChecks_IsRefused(
        string topology, string target, string change)
    {
        var stack = await FakeStack.DeployAsync(topology);
        stack.Target = target;

        await stack.UpAsync();
        var refusal = await Assert.ThrowsAnyAsync<Exception>(() => stack.PreviewAsync(change));

        refusal.Message.Says("RI4673 ", "--target-dependents");
    }

    [Theory]
    [InlineData("standalone", "name: other", "Name would change from cache to other")]
    [InlineData("cluster", FakeStack.Ephemeral, "Storage would change from claims to ephemeral")]
    [InlineData("twemproxy", "namespace: other", "Namespace would change from prod to other")]
    public async Task Up_TargetChangesAnImmutableSetting_TouchesNoObject(string topology, string change, string says)
    {
        var stack = await FakeStack.DeployAsync(topology);
        var objects = stack.Cluster.Objects.Keys.Order().ToList();
        stack.Target = "StatefulSet";

        await stack.RefusesAsync(change, "RI4607 ", says);

        Assert.Equal(objects, stack.Cluster.Objects.Keys.Order());
    }

    [Theory]
    [MemberData(nameof(Topologies))]
    public async Task Destroy_ServersDoNotAnswer_LeavesNoPodAndNoPvc(string topology)
    {
        var stack = await FakeStack.DeployAsync(topology, DeletedPvcs);
        stack.Cluster.Agent = null;

        await stack.DestroyAsync();

        AssertNothingIsLeft(stack);
    }

    [Theory]
    [MemberData(nameof(Topologies))]
    public async Task Destroy_FirstUpHasFailed_LeavesNoPodAndNoPvc(string topology)
    {
        var stack = new FakeStack(topology, DeletedPvcs);
        await FailAtTheEndAsync(stack);

        await stack.DestroyAsync();

        AssertNothingIsLeft(stack);
    }

    [Theory]
    [MemberData(nameof(Workloads))]
    public async Task Destroy_InterruptedAndThenAnUpHasFailed_Continues(string topology, string set)
    {
        var stack = await FakeStack.DeployAsync(topology, DeletedPvcs);
        await stack.DeleteAsync([.. stack.State.Keys.SkipWhile(name => name != set).Reverse()]);
        await FailAtTheEndAsync(stack);

        await stack.DestroyAsync();

        AssertNothingIsLeft(stack);
    }

    [Theory]
    [MemberData(nameof(Workloads))]
    public async Task Up_AfterAnInterruptedDestroy_RevokesTheRelease(string topology, string set)
    {
        var stack = await FakeStack.DeployAsync(topology, DeletedPvcs);
        await stack.DeleteAsync("cache-last-check");

        await stack.UpAsync();

        await RefusesToRemoveAsync(stack, set);
    }

    [Fact]
    public async Task Destroy_ProtectedAndFirstUpHasFailed_KeepsThePods()
    {
        var stack = new FakeStack("cluster", "protect: true");
        await FailAtTheEndAsync(stack);

        var refusal = await RefusesToRemoveAsync(stack, "cache-shard-2");

        refusal.Says("RI4013 ");
    }

    [Fact]
    public async Task Destroy_PodNeverEnds_DeletesItByForce()
    {
        var stack = await FakeStack.DeployAsync("standalone");
        var pod = stack.Cluster.Find(Kinds.Pod, "cache-0")!;
        stack.Cluster.Deleted = _ =>
        {
            if (stack.Cluster.Requests.Last() is { Kind: Kinds.Pod, Body: DeleteOptions { GracePeriodSeconds: null } })
                stack.Cluster.Objects[FakeKubernetes.KeyOf(pod)] = pod;
        };

        var messages = await stack.DestroyAsync();

        messages.Says("deletes cache-0 by force");
        Assert.Empty(stack.Cluster.OfKind(Kinds.Pod));
    }

    /// <summary>With --replace, the engine checks the new resource, and deletes the old one at the end.</summary>
    [Theory]
    [MemberData(nameof(Topologies))]
    public async Task Delete_ResourceThatTheRunStillDeclares_ChangesNothing(string topology)
    {
        var stack = await FakeStack.DeployAsync(topology, DeletedPvcs);
        var provider = stack.Cluster.Provider(new FakeEngine());

        foreach (var (urn, inputs, outputs) in stack.State.Values.Where(state => state.Type.StartsWith("redisinfra:")))
        {
            await provider.Check(new(urn, [], inputs, []), default);
            stack.Cluster.Requests.Clear();
            await provider.Delete(new(urn, "id", outputs, TimeSpan.Zero, inputs), default);
            Assert.Empty(stack.Cluster.Requests);
        }
    }

    /// <summary>Lets an update fail at its last step, the HealthCheck.</summary>
    private static async Task FailAtTheEndAsync(FakeStack stack)
    {
        stack.Cluster.Requested = request =>
        {
            var hasRollout = stack.State.Values.Any(state => state.Type.EndsWith(":Rollout"));
            if (hasRollout && request.Kind == Kinds.ServiceAccount)
                throw new InvalidOperationException("the update has failed");
        };
        await Assert.ThrowsAnyAsync<Exception>(() => stack.UpAsync());
        stack.Cluster.Requested = null;
        Assert.DoesNotContain("cache-last-check", stack.State.Keys);
    }

    private static async Task<string> RefusesToRemoveAsync(FakeStack stack, string set)
    {
        var before = stack.Versions.Where(version => !version.StartsWith(Kinds.StatefulSet)).ToList();

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(() => stack.DeleteAsync(set, $"{set}-volumes"));

        Assert.Empty(before.Except(stack.Versions));
        return refusal.Message;
    }

    private static void AssertNothingIsLeft(FakeStack stack)
    {
        string[] kinds = [Kinds.Pod, Kinds.Pvc, "ConfigMap", "ControllerRevision"];
        Assert.Empty(kinds.SelectMany(kind => stack.Cluster.OfKind(kind)).Select(FakeKubernetes.KeyOf));
    }
}
