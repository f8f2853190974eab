using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Pulumi;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Stacks;
using YamlDotNet.Serialization;

namespace RedisInfra.Components.Tests.Harness;

/// <summary>
/// A stack with the deployment "cache": the real component and the real provider, on a fake Kubernetes cluster.
/// Settings and changes are keys of a stack file. Each run declares the first settings with its own change, and
/// returns the provider's messages. A run that fails throws.
/// </summary>
internal sealed class FakeStack
{
    public const string Ephemeral = "storage: { ephemeral: {} }";

    /// <summary>A change that restarts all servers, and has no other risk.</summary>
    public const string Restart = "resources: { memory: 2Gi }";

    private static readonly string[] s_keysOfAPool =
    [
        "shards", "replicasPerShard", "storage", "resources", "maxMemoryPolicy", "maxMemoryPercent", "onRingChange",
        "allowDataLoss", "cache", "config", "unsupportedConfig", "maxUnavailable",
    ];

    private static readonly IDeserializer s_yaml =
        new DeserializerBuilder().WithAttemptingUnquotedStringTypeDeserialization().Build();

    private readonly string _settings;

    public FakeStack(string topology, string settings = "")
    {
        _settings = $"topology: {topology}, {settings}";
        Servers = new FakeServers(Cluster);
        Cluster.Agent = (pod, _) => Servers.ReplyOf(pod);
        Cluster.Deleted = _ => Servers.Run();
        Cluster.Add("Namespace", "prod");
        Cluster.AddDefaultStorageClass();
        var allocatable = new { cpu = "16", memory = "64Gi", pods = "110" };
        foreach (var index in Enumerable.Range(0, 3))
            Cluster.AddNode($"node-{index}")["status"]!["allocatable"] = FakeKubernetes.ToJson(allocatable);
    }

    public FakeKubernetes Cluster { get; } = new();

    public FakeServers Servers { get; }

    /// <summary>What a Pulumi transform does to the pod template of each StatefulSet; null for nothing.</summary>
    public Action<JsonNode>? Transform { get; set; }

    /// <inheritdoc cref="RecordingMocks.Generate"/>
    public Func<string, string> Generate { get; init; } = _ => RecordingMocks.GeneratedPassword;

    /// <summary>The provider's date; null for today.</summary>
    public DateTimeOffset? Now { get; init; }

    /// <summary>The resources by their names, each after its dependencies.</summary>
    public OrderedDictionary<string, ResourceState> State { get; } = [];

    /// <summary>The existing resources in which the provider has found a change.</summary>
    public List<Urn> Updated { get; } = [];

    /// <summary>Whether a Drain releases the pods that leave, as it does when it has succeeded.</summary>
    public bool Drains { get; set; } = true;

    /// <summary>Leaves out the provider's resources of all other types, as <c>--target</c> does.</summary>
    public string? Target { get; set; }

    /// <summary>Changes when a pod or a PVC is replaced, or when the spec of a workload or a PVC changes.</summary>
    public List<string> Versions =>
    [
        .. from kind in new[] { Kinds.Pod, Kinds.Pvc, Kinds.StatefulSet, Kinds.Deployment }
           from found in Cluster.OfKind(kind)
           select $"{kind} {found.Name()} {found.Uid()} {found["metadata"]!["generation"]}",
    ];

    public static async Task<FakeStack> DeployAsync(string topology, string settings = "")
    {
        var stack = new FakeStack(topology, settings);
        await stack.UpAsync();
        return stack;
    }

    /// <summary>The setting that a refusal offers.</summary>
    public static string ConsentIn(string refusal) =>
        $"allowDataLoss: [{Regex.Matches(refusal, "change-[0-9a-f]{8}")[0]}]";

    public Task<string> PreviewAsync(string change = "") => RunAsync(change, isPreview: true);

    public Task<string> UpAsync(string change = "") => RunAsync(change, isPreview: false);

    /// <summary>Asserts that a preview refuses the change, and so does an update without a preview.</summary>
    public async Task<string> RefusesAsync(string change, params string[] says)
    {
        var refusal = await Assert.ThrowsAnyAsync<Exception>(() => PreviewAsync(change));
        refusal.Message.Says(says);
        return await UpFailsAsync(change, says);
    }

    /// <summary>Asserts that an update fails before it touches a server, and returns its error.</summary>
    public async Task<string> UpFailsAsync(string change, params string[] says)
    {
        var before = Versions;
        var failure = await Assert.ThrowsAnyAsync<Exception>(() => UpAsync(change));
        failure.Message.Says(says);
        Assert.Empty(before.Except(Versions));
        return failure.Message;
    }

    public Task<string> DestroyAsync() => DeleteAsync([.. State.Keys.Reverse()]);

    public async Task<string> DeleteAsync(params string[] names)
    {
        var engine = new FakeEngine();
        var provider = Cluster.Provider(engine, new SkippingTime(Now));
        foreach (var name in names)
        {
            var (urn, inputs, outputs) = State[name];
            if (inputs.ContainsKey("apiVersion"))
                DeleteObject(inputs.Text("kind")!, inputs.Require<JsonElement>("metadata"));
            else
                await provider.Delete(new(urn, "id", outputs, TimeSpan.Zero, inputs), default);
            State.Remove(name);
        }

        return MessagesOf(engine);
    }

    private void DeleteObject(string kind, JsonElement metadata)
    {
        var name = $"{metadata.GetProperty("name")}";
        Cluster.Objects.Remove(FakeKubernetes.KeyOf(kind, "prod", name));
        if (kind is not (Kinds.StatefulSet or Kinds.Deployment))
            return;

        var keepsPods = metadata.GetProperty("annotations").TryGetProperty(GuardedFields.PropagationKey, out _);
        foreach (var pod in Cluster.PodsOf(kind, name, "prod"))
        {
            if (keepsPods)
                pod["metadata"]!.AsObject().Remove("ownerReferences");
            else
                Cluster.Objects.Remove(FakeKubernetes.KeyOf(pod));
        }
    }

    private async Task<string> RunAsync(string change, bool isPreview)
    {
        var deployment = Assert.Single(await StackFile.ReadAsync("dev", ConfigWith(change)));
        var engine = new FakeEngine();
        var mocks = new ProviderMocks(this, Cluster.Provider(engine, new SkippingTime(Now)), isPreview);
        await Deployment.TestAsync(mocks, new() { IsPreview = false }, () => { deployment.Declare(); });
        return MessagesOf(engine);
    }

    /// <summary>In twemproxy, the settings of servers go to the pool "a", so one test fits all topologies.</summary>
    private RawConfig ConfigWith(string change)
    {
        var cache = Parse(change).UnionBy(Parse(_settings), setting => setting.Key).ToDictionary();
        if (cache["topology"] is "twemproxy")
        {
            var pool = cache.IntersectBy(s_keysOfAPool, setting => setting.Key).ToDictionary();
            pool.TryAdd("shards", 1);
            cache = cache.ExceptBy(s_keysOfAPool, setting => setting.Key).ToDictionary();
            cache["pools"] = new { a = pool };
            cache["proxy"] = new { image = "registry.example/twemproxy:0.5.0" };
        }

        return new RawConfig(JsonSerializer.SerializeToElement(new { cache }), Namespace: "prod");
    }

    private static Dictionary<string, object> Parse(string settings) =>
        s_yaml.Deserialize<Dictionary<string, object>>($"{{ {settings} }}");

    private static string MessagesOf(FakeEngine engine) => string.Join('\n', engine.Lines.Select(line => line.Message));

    /// <summary>Only pauses move this clock, and they end at once. So a slow machine reaches no time limit.</summary>
    private sealed class SkippingTime(DateTimeOffset? now) : TimeProvider
    {
        private static readonly TimeSpan s_longestPause = TimeSpan.FromSeconds(1);
        private long _ticks;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override DateTimeOffset GetUtcNow() => now ?? base.GetUtcNow();

        public override long GetTimestamp() => Interlocked.Read(ref _ticks);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var isPause = dueTime >= TimeSpan.Zero && dueTime <= s_longestPause;
            if (isPause)
                Interlocked.Add(ref _ticks, dueTime.Ticks);
            return base.CreateTimer(callback, state, isPause ? TimeSpan.Zero : Timeout.InfiniteTimeSpan, period);
        }
    }
}

internal static class MessageAssertions
{
    /// <summary>Unlike Assert.Contains, a failure shows all messages.</summary>
    public static void Says(this string messages, params string[] phrases)
    {
        foreach (var phrase in phrases)
            Assert.True(messages.Contains(phrase, StringComparison.Ordinal), $"\"{phrase}\" isn't in:\n{messages}");
    }
}
