using System.Collections.Immutable;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Preflight;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tests.Preflight;

public sealed class PreflightRulesTests
{
    private const string Host = "kubernetes.io/hostname";
    private const string Subject = "RedisCluster \"cache\"";
    private static readonly PreflightFacts s_active = new() { Context = "ctx", Namespace = "Active" };
    private static readonly NodePortNeed s_port = new("Service.NodePort", 30079, "cache");

    [Fact]
    public void Evaluate_NothingNeeded_NothingFound() => Assert.Empty(Found(new(), s_active));

    [Fact]
    public void Evaluate_EverythingMissing_EveryFindingAtOnce()
    {
        var needs = new PreflightSpec
        {
            Service = "cache",
            Claims = [new("A.Storage.StorageClass", "fast"), new("B.Storage.StorageClass", "fast"), new("C", "lab")],
            Places = [new("members", 3, Host)],
            NodePorts = [new("Service.NodePort", 30100, "cache"), s_port],
            Images = [new("Image", "lab/Redis:7.0"), new("Proxy.Image", "proxy:1")],
        };
        var facts = s_active with
        {
            MissingPermissions = Of(new MissingPermission("create", "configmaps", false), new MissingPermission(
                "patch", "configmaps", false),
                new MissingPermission("create", "secrets", false), new MissingPermission("patch", "secrets", false),
                new MissingPermission("list", "pods", false),
                new MissingPermission("create", "persistentvolumes", true)),
            Nodes = Of(Node("a"), Node("b"), Node("c") with { IsCordoned = true }),
            StorageClasses = Of(new StorageClassFact("lab", AllowsExpansion: false, true)),
            NodePorts = Of(new NodePortFact(30079, "web", "shop")),
        };

        Assert.Collection(
            Found(needs, facts),
            Matching("^RI4007 .*ctx.* create, patch configmaps, secrets; list pods in namespace \"prod\".* the Role "),
            Matching("^RI4007 .* create persistentvolumes in the whole cluster.* ClusterRole "),
            Matching("^RI4601 RedisCluster \"cache\": Image = \"lab/Redis:7.0\" .* lower-case"),
            Matching("^RI4602 .* 3 members .* kubernetes.io/hostname.* 2 values: a, b.* 1 of 3 nodes"),
            Matching("^RI4601 .* A.Storage.StorageClass, B.Storage.StorageClass = \"fast\" .* 1 storage class: lab"),
            Matching("^RI4601 .* Service.NodePort = 30079 .* Service shop in namespace web"));

        static Action<string> Matching(string pattern) => finding => Assert.Matches(pattern, finding);
    }

    [Fact]
    public void Evaluate_NamespaceMissing_OffersToCreateItAndSaysNothingAboutPermissionsInIt()
    {
        var facts = s_active with
        {
            Namespace = "",
            MissingPermissions = Of(new MissingPermission("create", "configmaps", false)),
        };

        Assert.Matches("^RI4601 .* Namespace \"prod\" .* createNamespace: true", Assert.Single(Found(new(), facts)));
    }

    [Theory]
    [InlineData("v1.29.0", "")]
    [InlineData("v1.28.15-eks-1", "RI4008")]
    public void Evaluate_KubernetesOfPodsWithAgents_MustHaveSidecars(string version, string codes) =>
        Assert.Equal(codes, Codes(new(), s_active with { Version = version }));

    /// <summary>Few may ask a kubelet, and some have no domain.</summary>
    [Theory]
    [InlineData("cluster.local", "cluster.local", "")]
    [InlineData("cluster.local.", "cluster.local", "")]
    [InlineData("cluster.local", "k8s.example", "RI4601")]
    [InlineData("cluster.local", "", "")]
    [InlineData("cluster.local", null, "")]
    public void Evaluate_ClusterDomain_RefusedWhenItIsAnother(string declared, string? real, string codes) =>
        Assert.Equal(codes, Codes(
            new() { ClusterDomain = declared }, s_active with { ClusterDomain = real }));

    [Theory]
    [InlineData("", true, "")]
    [InlineData("Active", true, "")]
    [InlineData("Terminating", true, "RI4601")]
    [InlineData("Terminating", false, "RI4601")]
    [InlineData("", false, "RI4601")]
    public void Evaluate_Namespace_RefusedUnlessTheProgramMakesIt(string phase, bool isDeclared, string codes) =>
        Assert.Equal(codes, Codes(
            new() { IsNamespaceDeclared = isDeclared }, s_active with { Namespace = phase }));

    /// <summary>The right to make it matters only where there is none.</summary>
    [Theory]
    [InlineData("", "RI4007")]
    [InlineData("Active", "")]
    public void Evaluate_NamespaceToBeMade_RefusedWithoutTheRightTo(string phase, string codes)
    {
        var facts = s_active with
        {
            Namespace = phase,
            MissingPermissions = Of(new MissingPermission("create", "namespaces", IsClusterWide: true)),
        };

        Assert.Equal(codes, Codes(new() { CreatesNamespace = true }, facts));
        Assert.Equal(
            "", Codes(new() { CreatesNamespace = true }, facts with { MissingPermissions = Of<MissingPermission>() }));
    }

    [Theory]
    [InlineData(null, "slow", false, "RI4601")]
    [InlineData(null, "slow", true, "")]
    [InlineData("slow", "slow", false, "")]
    [InlineData("fast", "slow", true, "RI4601")]
    [InlineData("", "slow", false, "")]
    public void Evaluate_StorageClass_MustExistOrBeTheDefault(
        string? asked, string known, bool isDefault, string codes) =>
        Assert.Equal(codes, Codes(
            new() { Claims = [new("StorageClass", asked)] },
            s_active with { StorageClasses = Of(new StorageClassFact(known, AllowsExpansion: false, isDefault)) }));

    [Theory]
    [InlineData("manual", "manual", "")]
    [InlineData(null, "", "")]
    [InlineData("manual", "", "RI4601")]
    public void Evaluate_VolumesOfAClassWithoutStorageClass_AreEnough(string? asked, string volumes, string codes) =>
        Assert.Equal(codes, Codes(
            new() { Claims = [new("StorageClass", asked)] },
            s_active with { StorageClasses = Of<StorageClassFact>(), VolumeClasses = Of(volumes) }));

    [Fact]
    public void Evaluate_OwnServiceHoldsThePort_NotAClash()
    {
        var needs = new PreflightSpec { NodePorts = [s_port] };

        Assert.Equal("", Codes(needs, Holding(new NodePortFact(30079, "prod", "cache"))));
        Assert.Equal("RI4601", Codes(needs, Holding(new NodePortFact(30079, "test", "cache"))));
        Assert.Equal("RI4601", Codes(needs, Holding(new NodePortFact(30079, "prod", "cache-read"))));

        static PreflightFacts Holding(NodePortFact port) => s_active with { NodePorts = Of(port) };
    }

    [Fact]
    public void Evaluate_TaintsAndSelectors_DecideWhichNodesCount()
    {
        var dedicated = new NodeTaint("dedicated", "redis", "NoSchedule");
        var facts = s_active with
        {
            Nodes = Of(
                Node("a", ("pool", "data")), Node("b", ("pool", "data")) with { Taints = [dedicated] }, Node("c")),
        };
        var needs = new SpreadNeed("members", 2, Host);
        var selects = needs with { NodeSelector = ImmutableDictionary<string, string>.Empty.Add("pool", "data") };

        Assert.Equal("", CodesOf(needs));
        Assert.Equal("RI4602", CodesOf(selects));
        Assert.Equal("", CodesOf(selects with { Tolerations = [new("dedicated", null, null)] }));
        Assert.Equal("", CodesOf(selects with { Tolerations = [new("dedicated", "redis", "NoSchedule")] }));
        Assert.Equal("RI4602", CodesOf(selects with { Tolerations = [new("dedicated", "kafka", null)] }));
        Assert.Equal("RI4602", CodesOf(needs with { Key = "zone" }));

        string CodesOf(SpreadNeed places) => Codes(new() { Places = [places] }, facts);
    }

    /// <summary>The scheduler counts a tainted node as having no pods, so no other node may get two.</summary>
    [Theory]
    [InlineData(9, false, true)]
    [InlineData(2, true, true)]
    [InlineData(3, true, false)]
    public void Evaluate_SpreadEvenly_OneNodeIsEnoughUnlessATaintedNodeIsCounted(
        int pods, bool hasTainted, bool isEnough)
    {
        var taint = new NodeTaint("node-role.kubernetes.io/control-plane", "", "NoSchedule");
        var facts = s_active with
        {
            Nodes = hasTainted ? Of(Node("a"), Node("b"), Node("c") with { Taints = [taint] }) : Of(Node("a")),
        };
        var needs = new PreflightSpec { Places = [new("proxies", pods, Host) { IsEven = true }] };

        var found = Found(needs, facts);

        if (isEnough)
            Assert.Empty(found);
        else
            Assert.Matches("^RI4602 .* 3 proxies .* 2 values: a, b.* 1 of 3 nodes .* counts c,", Assert.Single(found));
    }

    [Fact]
    public void Evaluate_ClusterSaidNothing_NothingFound()
    {
        var needs = new PreflightSpec
        {
            Claims = [new("StorageClass", null)],
            Places = [new("members", 9, Host)],
            NodePorts = [s_port],
        };

        Assert.Empty(Found(needs, new PreflightFacts { Nodes = null }));
    }

    [Fact]
    public void Since_NothingNew_NothingLeft()
    {
        var needs = new PreflightSpec
        {
            Claims = [new("StorageClass", null)],
            Places = [new("members", 2, Host)],
            NodePorts = [s_port],
            Images = [new("Image", "a:1")],
            Rules = [new("", ["pods"], ["list"], false)],
        };
        var same = needs with { Rules = [new("", ["pods", "secrets"], ["list", "get"], false)] };

        var left = needs.Since(same);

        Assert.False(left.AsksCluster);
        Assert.Empty(left.Images);
        var ports = needs with { NodePorts = [s_port, new("ReadService.NodePort", 30080, "cache-read")] };
        Assert.Equal(30080, Assert.Single(ports.Since(same).NodePorts).Port);
        var fast = needs with { Claims = [new("A", null), new("B", "fast")] };
        Assert.Equal("B", Assert.Single(fast.Since(same).Claims).Argument);
        var more = needs with { Places = [new("members", 3, Host)] };
        Assert.Equal(3, Assert.Single(more.Since(same).Places).Count);
    }

    [Theory]
    [InlineData("redis:7.0")]
    [InlineData("docker.io/lab/redis:7.0-debian12")]
    [InlineData("registry.example.com:5000/a/b__c/d-e.f:v1.2_3")]
    [InlineData("[::1]:5000/redis:7")]
    [InlineData("redis@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef")]
    public void ImageName_ThatARegistryCouldKnow_IsFine(string image) => Assert.Null(ImageName.Problem(image));

    [Theory]
    [InlineData("")]
    [InlineData("redis 7:0")]
    [InlineData("Redis:7.0")]
    [InlineData("https://docker.io/redis:7")]
    [InlineData("redis:7.0:8")]
    [InlineData("redis:")]
    [InlineData("redis:7.0\n")]
    [InlineData("-redis:7.0")]
    [InlineData("redis@sha256:12")]
    [InlineData("a//b:1")]
    public void ImageName_ThatNoRegistryCanKnow_IsRefused(string image) => Assert.NotNull(ImageName.Problem(image));

    private static List<string> Found(PreflightSpec needs, PreflightFacts facts) =>
        [.. PreflightRules.Evaluate(Subject, "prod", needs, facts).Select(finding => finding.ToString())];

    private static string Codes(PreflightSpec needs, PreflightFacts facts) =>
        string.Join(' ', PreflightRules.Evaluate(Subject, "prod", needs, facts).Select(finding => finding.Code));

    private static T[] Of<T>(params T[] items) => items;

    private static ObservedNode Node(string name, params (string Key, string Value)[] labels) => new(name, true)
    {
        Labels = labels.ToImmutableDictionary(label => label.Key, label => label.Value).Add(Host, name),
    };
}
