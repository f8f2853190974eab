using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi.Experimental;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Model.Health.Declared;
using static RedisInfra.Components.Tests.Harness.FakeStack;

namespace RedisInfra.Components.Tests.Stopping;

[Trait("Category", "Default")]
public sealed class StopStackTests
{
    private const string Stopped = "stopped: true";

    [Theory, Topologies]
    public Task Up_NewDeploymentIsStopped_IsRefused(string topology) =>
        new FakeStack(topology).RefusesAsync(Stopped, "RI4752 ", "can't be created as stopped");

    [Theory, Topologies]
    public async Task Stop_DataIsOnlyInPods_NeedsConsent(string topology)
    {
        var stack = await DeployAsync(topology, Ephemeral);

        var consent = ConsentIn(await stack.RefusesAsync(Stopped, "RI4753 "));

        await stack.UpAsync($"{Stopped}, {consent}");
        Assert.Empty(stack.Cluster.OfKind(Kinds.Pod));
        await stack.DestroyAsync();
    }

    [Fact]
    public async Task Stop_KubernetesWouldDeleteThePvcs_IsRefused()
    {
        var stack = await DeployAsync("standalone", "");
        var spec = Assert.Single(stack.Cluster.OfKind(Kinds.StatefulSet))["spec"]!;
        spec["persistentVolumeClaimRetentionPolicy"] = new JsonObject { ["whenScaled"] = "Delete" };

        await stack.RefusesAsync(Stopped, "RI4755 ");
    }

    [Theory]
    [InlineData("standalone", "workload: deployment", "cache-data")]
    [InlineData("cluster", "", "data-cache-0-0")]
    public async Task Start_PvcWasDeletedMeanwhile_NeedsConsent(string topology, string settings, string pvc)
    {
        var stack = await DeployAsync(topology, settings);
        await stack.UpAsync(Stopped);
        stack.Cluster.Objects.Remove($"{Kinds.Pvc} prod/{pvc}");

        (await stack.PreviewAsync(Stopped)).Says("RI4756 ");
        var consent = ConsentIn(await stack.RefusesAsync("", $"RI4756 PVC {pvc}"));

        await stack.UpAsync(consent);
        Assert.NotEmpty(stack.Cluster.OfKind(Kinds.Pod));
    }

    [Theory]
    [InlineData("standalone", Stopped)]
    [InlineData("sentinel", Stopped)]
    [InlineData("cluster", Stopped)]
    [InlineData("cluster", "")]
    public async Task Upgrade_NewPropertyAgentAndPatch_IsAppliedAndStarts(string topology, string upgrade)
    {
        const string Patched = "image: 'redis:8.8.2'";
        var stack = await DeployAsync(topology, "image: 'redis:8.8.1'");
        await stack.UpAsync(Stopped);
        foreach (var (name, resource) in stack.State.ToList())
            stack.State[name] = resource with { Inputs = OfOlderVersion(resource) };

        await stack.RefusesAsync($"image: 'redis:8.10.1', {upgrade}", "RI4751 ", ": image.");
        await stack.UpAsync($"{Patched}, {upgrade}");
        await stack.UpAsync(Patched);

        Assert.Contains(stack.Cluster.OfKind(Kinds.Pod), pod => $"{pod}".Contains("redis:8.8.2"));

        static ImmutableDictionary<string, PropertyValue> OfOlderVersion(ResourceState resource)
        {
            var inputs = resource.Inputs;
            if (resource.Type.EndsWith(":DataCheck") && inputs["spec"].TryGetMap(out var spec))
                return inputs.SetItem("spec", new(spec.Remove("isPool")));
            return $"{resource.Urn}".EndsWith("PodFiles::cache-agent") ? inputs.SetItem("version", new("old")) : inputs;
        }
    }

    [Fact]
    public async Task Start_WithFewerShards_IsRefused()
    {
        var stack = await DeployAsync("twemproxy", "shards: 2");
        await stack.UpAsync(Stopped);

        await stack.RefusesAsync("shards: 1", "RI4751 ");
    }
}
