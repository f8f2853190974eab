using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;
using Pulumi.Testing;
using RedisInfra.Components;
using Provider = Pulumi.Kubernetes.Provider;

namespace RedisInfra.Stacks.Tests;

/// <summary>
/// The cluster of components in a user's own program. These tests are here because they set the configuration of the
/// whole process, which the tests of the components would see.
/// </summary>
[Collection("PULUMI_CONFIG")]
public sealed class OwnProgramTests
{
    private const string Text = "apiVersion: v1\nkind: Config\n";
    private readonly Mocks _mocks = new();

    public static TheoryData<string> Topologies { get; } = ["cluster", "sentinel", "standalone", "pool", "zookeeper"];

    private IEnumerable<ImmutableDictionary<string, object>> Targets => _mocks.Requests
        .Select(request => request.Inputs.GetValueOrDefault("kubernetes"))
        .OfType<ImmutableDictionary<string, object>>();

    [Theory]
    [MemberData(nameof(Topologies))]
    public async Task Declare_TheStackSelectsACluster_AllResourcesFollow(string topology)
    {
        await RunAsync(() => Declare(topology), ("context", "lab"), ("kubeconfig", "/kube"), ("namespace", "data"));

        Assert.NotEmpty(Targets);
        Assert.All(Targets, target => Assert.Equal(
            ["lab", "/kube", "data"],
            ((string[])["context", "kubeconfig", "namespace"]).Select(key => target.GetValueOrDefault(key))));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Declare_TheTextOfAKubeconfig_IsASecret(bool isOfTheStack)
    {
        var seen = new List<Input<string>?>();
        ResourceTransformationResult? See(ResourceTransformationArgs one)
        {
            if (one.Args is Preflight.Args needs)
                seen.Add(needs.Kubernetes.Apply(target => target.Kubeconfig?.ToOutput() ?? Output.Create("")));
            return null;
        }

        await RunAsync(
            () => Declare(
                "standalone",
                new()
                {
                    Provider = isOfTheStack ? null : new Provider("own", new() { KubeConfig = Text }),
                    ResourceTransformations = { See },
                }),
            ("kubeconfig", Text));

        Assert.All(Targets, target => Assert.Equal(Text, target.GetValueOrDefault("kubeconfig")));
        Assert.True(await Output.IsSecretAsync(Assert.Single(seen)!.ToOutput()));
    }

    [Theory]
    [MemberData(nameof(Topologies))]
    public async Task Declare_AnExplicitProvider_IsFollowedInsteadOfTheStack(string topology)
    {
        await RunAsync(
            () => Declare(topology, new() { Provider = new Provider("other", new() { Context = "other" }) }),
            ("context", "lab"), ("kubeconfig", "/kube"), ("cluster", "lab"));

        Assert.NotEmpty(Targets);
        Assert.All(Targets, target => Assert.Equal(
            ("other", false), ((string)target["context"], target.ContainsKey("kubeconfig"))));
    }

    [Theory]
    [MemberData(nameof(Topologies))]
    public async Task Declare_AnInheritedProvider_IsFollowed(string topology)
    {
        await RunAsync(() =>
        {
            var provider = new Provider("other", new() { KubeConfig = Output.CreateSecret(Text) });
            var parent = new ComponentResource("shop:index:Shop", "shop", new() { Providers = { provider } });
            Declare(topology, new() { Parent = parent });
        });

        Assert.NotEmpty(Targets);
        Assert.All(Targets, target => Assert.Equal(Text, target["kubeconfig"]));
    }

    [Theory]
    [InlineData("cluster")]
    [InlineData("renderYamlToDirectory")]
    public async Task Declare_ASettingThatCantBeFollowed_Refused(string key) => Assert.StartsWith(
        $"RI2015 RedisCluster \"cache\": The stack sets kubernetes:{key}.",
        await RefusalAsync(() => Declare("cluster"), (key, "other")));

    /// <summary>A provider may have settings that a component doesn't follow, so the deployment finds out.</summary>
    [Theory]
    [MemberData(nameof(Topologies))]
    public async Task Declare_AnInheritedProvider_ItsMarkIsLookedForBeforeAnythingElseIsCreated(string topology)
    {
        _mocks.Refused = "cache-first-check";

        await Assert.ThrowsAnyAsync<Exception>(() => RunAsync(() => Declare(topology, new()
        {
            Parent = new ComponentResource("shop:index:Shop", "shop", new() { Provider = new Provider("other") }),
        })));

        var made = _mocks.Requests.Where(one => one.Type!.StartsWith("kubernetes:", StringComparison.Ordinal));
        Assert.Contains("::other::", Assert.Single(made).Provider);
        // The NfsCheck of a pool leaves no object behind.
        Assert.Equal(topology == "pool" ? 3 : 2, Targets.Count());
        var check = _mocks.Requests.Single(request => request.Name == _mocks.Refused);
        Assert.Equal("uid-of-cache-mark", ((IReadOnlyDictionary<string, object>)check.Inputs["spec"])["markUid"]);
    }

    /// <summary>The Kubernetes provider deletes by name, in whatever cluster it finds.</summary>
    [Theory]
    [MemberData(nameof(Topologies))]
    public async Task Declare_Always_ACheckComesLastAndSoIsDeletedFirst(string topology)
    {
        await RunAsync(() => Declare(topology));

        Assert.Equal("cache-last-check", _mocks.Requests.Last().Name);
    }

    private static void Declare(string topology, ComponentResourceOptions? options = null)
    {
        _ = topology switch
        {
            "cluster" => (Resource)new RedisCluster("cache", new(), options),
            "sentinel" => new RedisSentinel("cache", new(), options),
            "standalone" => new RedisStandalone("cache", new(), options),
            "zookeeper" => new ZookeeperEnsemble("cache", new(), options),
            _ => new TwemproxyPool(
                "cache",
                new() { Proxy = { Image = "proxy:1" }, Pools = [new() { Shards = 2, ReplicasPerShard = 1 }] },
                options),
        };
    }

    private async Task<string> RefusalAsync(Action program, params (string Key, string Value)[] settings)
    {
        var refused = await Assert.ThrowsAsync<RunException>(() => RunAsync(program, settings));
        Assert.Empty(Targets);
        return refused.Message;
    }

    private async Task RunAsync(Action program, params (string Key, string Value)[] settings)
    {
        Environment.SetEnvironmentVariable("PULUMI_CONFIG", JsonSerializer.Serialize(
            settings.ToDictionary(setting => $"kubernetes:{setting.Key}", setting => setting.Value)));
        try
        {
            await Deployment.TestAsync(_mocks, new TestOptions { IsPreview = false }, program);
        }
        finally
        {
            Environment.SetEnvironmentVariable("PULUMI_CONFIG", null);
        }
    }

    private sealed class Mocks : IMocks
    {
        public ConcurrentQueue<MockResourceArgs> Requests { get; } = [];

        /// <summary>The name of a resource that can't be created.</summary>
        public string? Refused { get; set; }

        public Task<(string? id, object state)> NewResourceAsync(MockResourceArgs args)
        {
            Requests.Enqueue(args);
            if (args.Name == Refused)
                throw new InvalidOperationException("refused");
            var state = args.Inputs.SetItem("result", "generated");
            if (state.GetValueOrDefault("metadata") is ImmutableDictionary<string, object> metadata)
                state = state.SetItem("metadata", metadata.SetItem("uid", $"uid-of-{args.Name}"));
            return Task.FromResult<(string?, object)>((args.Name, state));
        }

        public Task<object> CallAsync(MockCallArgs args) =>
            throw new InvalidOperationException("nothing here calls functions");
    }
}
