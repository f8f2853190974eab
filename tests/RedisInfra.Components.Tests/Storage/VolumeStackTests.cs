using RedisInfra.Components.Tests.Harness;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Components.Tests.Harness.FakeStack;

namespace RedisInfra.Components.Tests.Storage;

/// <summary>What keeps PVCs and their data through updates and deletions.</summary>
[Trait("Category", "Default")]
public sealed class VolumeStackTests
{
    private const string DeletedPvcs = "storage: { claims: { size: 8Gi, retentionPolicy: Delete } }";

    [Theory, Topologies]
    public async Task Up_PvcsAreTerminating_FailsAndRestartsNothing(string topology)
    {
        var stack = await DeployAsync(topology);
        foreach (var pvc in stack.Cluster.OfKind(Kinds.Pvc))
            pvc["metadata"]!["deletionTimestamp"] = stack.Cluster.Timestamp;

        await stack.UpFailsAsync("", "RI4912 ", "RI4911 ");
        await stack.RefusesAsync(Restart, "RI4911 ", " to restart, and ", "is being deleted", "kubectl patch pv ");
    }

    [Theory, Topologies]
    public async Task Up_OtherPvcs_AreOnlyAcceptedIfTheyCanGrow(string topology)
    {
        const string Larger = "storage: { claims: { size: 9Gi } }";
        var stack = await DeployAsync(topology, "storage: { claims: { size: 8Gi } }");
        var before = stack.Versions;
        stack.Cluster.Create("StorageClass", "fast", new { });

        (await stack.PreviewAsync(Larger)).Says("grow from 8Gi to 9Gi while their pods run");
        Assert.Equal(before, stack.Versions);
        await stack.RefusesAsync(
            "storage: { claims: { size: 7Gi, storageClass: fast } }", "RI4607 ", "from 8Gi to 7Gi", "to \"fast\"");

        stack.Cluster.Find("StorageClass", "standard")!["allowVolumeExpansion"] = false;
        await stack.RefusesAsync(Larger, "RI4607 ", "can't grow to 9Gi");
    }

    [Theory, Topologies]
    public async Task Destroy_ByDefault_LeavesOnlyThePvcs(string topology)
    {
        var stack = await DeployAsync(topology);
        var pvcs = stack.Cluster.OfKind(Kinds.Pvc).Select(FakeKubernetes.KeyOf);

        (await stack.DestroyAsync()).Says("the retention policy is Retain");

        Assert.Equal(pvcs, ObjectsOf(stack));
    }

    [Theory, Topologies]
    public async Task Destroy_RetentionPolicyHasBecomeDelete_LeavesNothing(string topology)
    {
        var stack = await DeployAsync(topology);
        await stack.UpAsync(DeletedPvcs);

        await stack.DestroyAsync();

        Assert.Empty(ObjectsOf(stack));
    }

    [Theory]
    [InlineData("cluster")]
    [InlineData("sentinel")]
    public async Task Delete_ResourcesAreOnlyReplaced_KeepsThePvcs(string topology)
    {
        var stack = await DeployAsync(topology, DeletedPvcs);
        var before = stack.Versions;

        await stack.DeleteAsync("cache-topology", "cache-drain");

        Assert.Equal(before, stack.Versions);
    }

    [Fact]
    public async Task Destroy_TheUpThatAddedProtectHasFailed_IsRefused()
    {
        var stack = await DeployAsync("standalone", Ephemeral);
        var before = ObjectsOf(stack);
        await stack.UpFailsAsync($"protect: true, {Restart}", "RI4801 ");

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(stack.DestroyAsync);

        refusal.Message.Says("RI4013 ");
        Assert.Empty(before.Except(ObjectsOf(stack)));
        await stack.UpAsync();
        await stack.DestroyAsync();
    }

    [Fact]
    public async Task Destroy_MarkIsGone_Succeeds()
    {
        var stack = await DeployAsync("standalone");
        Assert.True(stack.Cluster.Objects.Remove("ConfigMap prod/cache-mark"));

        await stack.DestroyAsync();
    }

    [Fact]
    public async Task Destroy_FirstUpFailedHalfWayThroughAResource_LeavesOnlyObjectsOfOthers()
    {
        var stack = new FakeStack("cluster");
        stack.Cluster.Create(Kinds.Service, "cache-2-0-ip", new { spec = new { selector = new { app = "web" } } });
        await stack.UpFailsAsync("", "RI4613 ", "cache-2-0-ip");
        Assert.Contains("Service prod/cache-0-0-ip", ObjectsOf(stack));

        await stack.DestroyAsync();

        Assert.Equal(["Service prod/cache-2-0-ip"], ObjectsOf(stack));
    }

    /// <summary>The objects in the namespace, except those that Kubernetes deletes with their Services.</summary>
    private static List<string> ObjectsOf(FakeStack stack)
    {
        var objects = stack.Cluster.Objects.Values
            .Where(found => found.Namespace() == "prod" && found.Kind() != Kinds.EndpointSlice);
        return [.. objects.Select(FakeKubernetes.KeyOf).Order(StringComparer.Ordinal)];
    }
}
