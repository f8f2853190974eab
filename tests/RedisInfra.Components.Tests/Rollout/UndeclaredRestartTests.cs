using System.Text.Json.Nodes;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using static RedisInfra.Components.Tests.Harness.FakeStack;

namespace RedisInfra.Components.Tests.Rollout;

/// <summary>Templates that a transform or kubectl changes, in updates with plain Pulumi.</summary>
[Trait("Category", "Default")]
public sealed class UndeclaredRestartTests
{
    private const string RestartedAt = "kubectl.kubernetes.io/restartedAt";

    public static TheoryData<string, string> OnlyCopies => new()
    {
        { "standalone", "" },
        { "twemproxy", "" },
        { "cluster", "replicasPerShard: 0" },
        { "zookeeper", "servers: 1" },
    };

    [Theory, Topologies]
    public async Task Up_TransformChangesThePods_RestartsThemOnce(string topology)
    {
        var stack = await DeployAsync(topology);

        stack.Transform = Prioritize("shop");
        (await stack.UpAsync()).Says("restarted, one after another");

        stack.Updated.Clear();
        await stack.UpAsync();
        Assert.Empty(stack.Updated);
    }

    [Theory, MemberData(nameof(OnlyCopies))]
    public async Task Up_RefusedTransformIsRemovedAgain_NeedsNoConsent_AndRestartsNothing(
        string topology, string settings)
    {
        var stack = await DeployAsync(topology, $"{Ephemeral}, {settings}");
        var pods = PodsOf(stack);
        stack.Transform = Prioritize("shop");
        await RefusalAsync(stack);

        stack.Transform = null;
        Assert.DoesNotContain("[effect: ", await stack.PreviewAsync());
        await stack.UpAsync();

        Assert.Equal(pods, PodsOf(stack));
    }

    [Theory, MemberData(nameof(OnlyCopies))]
    public async Task Up_CodeOfTheRefusal_AllowsThisRestartAndNoOther(string topology, string settings)
    {
        var stack = await DeployAsync(topology, $"{Ephemeral}, {settings}");
        stack.Transform = Prioritize("shop");
        var consent = ConsentIn(await RefusalAsync(stack));
        Assert.Equal(consent, ConsentIn(await RefusalAsync(stack)));

        (await stack.UpAsync(consent)).Says("restarted");

        var pods = PodsOf(stack);
        stack.Transform = Prioritize("search");
        Assert.NotEqual(consent, ConsentIn(await RefusalAsync(stack, consent)));
        Assert.Equal(pods, PodsOf(stack));
    }

    [Fact]
    public async Task Up_SettingIsRolledBackBeforeItsRestart_NeedsNoConsent()
    {
        var stack = await DeployAsync("standalone", Ephemeral);
        var pods = PodsOf(stack);
        stack.Cluster.Requested = request =>
        {
            if (request is { Verb: "delete", Kind: Kinds.Pod, Name: "cache-0" })
                throw new IOException("interrupted");
        };
        await Assert.ThrowsAnyAsync<Exception>(() => stack.UpAsync($"{Restart}, cache: true"));
        await stack.RefusesAsync(Restart, "RI4801 ");

        await stack.UpAsync();

        Assert.Equal(pods, PodsOf(stack));
    }

    [Fact]
    public async Task Up_SettingDeclaresWhatATransformHasAdded_NeedsNoConsent()
    {
        var stack = new FakeStack("standalone", Ephemeral) { Transform = Prioritize("shop") };
        stack.Servers.KeepsRevisions = true;
        await stack.UpAsync();
        var pods = PodsOf(stack);

        stack.Transform = null;
        await stack.UpAsync("pod: { priorityClass: shop }");

        Assert.Equal(pods, PodsOf(stack));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Up_OnlyRestartedAtDiffers_RestartsNothing(bool isOnThePod)
    {
        Action<JsonNode> annotate = template => template["metadata"]!["annotations"]![RestartedAt] = "now";
        var stack = new FakeStack("standalone", Ephemeral) { Transform = isOnThePod ? annotate : null };
        stack.Servers.KeepsRevisions = true;
        await stack.UpAsync();
        var pods = PodsOf(stack);

        stack.Transform = isOnThePod ? null : annotate;
        await stack.UpAsync();
        stack.Updated.Clear();
        await stack.UpAsync();

        Assert.Equal(pods, PodsOf(stack));
        Assert.Empty(stack.Updated);
    }

    private static async Task<FakeStack> DeployAsync(string topology, string settings = "")
    {
        var stack = new FakeStack(topology, settings);
        // Each StatefulSet has its own replication history, so no shard is taken for a copy of another.
        stack.Cluster.Agent = (pod, _) => stack.Servers.ReplyOf(pod, $"master_replid:{pod[..^2]}");
        stack.Servers.KeepsRevisions = true;
        await stack.UpAsync();
        return stack;
    }

    private static async Task<string> RefusalAsync(FakeStack stack, string change = "")
    {
        var refusal = await Assert.ThrowsAnyAsync<Exception>(() => stack.UpAsync(change));
        refusal.Message.Says("RI4801 ", "Restarted: none.");
        return refusal.Message;
    }

    private static Action<JsonNode> Prioritize(string name) =>
        template => template["spec"]!["priorityClassName"] = name;

    private static List<string?> PodsOf(FakeStack stack) =>
        [.. stack.Cluster.OfKind(Kinds.Pod).Select(pod => pod.Uid())];
}
