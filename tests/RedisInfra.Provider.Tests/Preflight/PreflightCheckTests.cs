using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Preflight;

public sealed class PreflightCheckTests
{
    private static readonly Urn s_urn = new("urn:pulumi:dev::redis::redisinfra:index:Preflight::cache-preflight");
    private readonly FakeEngine _engine = new();
    private readonly FakeKubernetes _cluster = new();

    public PreflightCheckTests()
    {
        _cluster.Add("Namespace", "prod");
        _cluster.AddNode("a");
        _cluster.AddNode("b");
    }

    private IEnumerable<string> Requests => _cluster.Requests.Select(request => $"{request}");

    [Fact]
    public async Task Check_SomethingNotKnownYet_TheRestIsAskedAllTheSame()
    {
        _cluster.Objects.Remove("Namespace /prod");

        var failures = await CheckAsync(Needs().WithSpec("claims", Bags.List(Bags.Map(
            ("argument", new PropertyValue("StorageClass")), ("storageClass", PropertyValue.Computed)))));

        var failure = Assert.Single(failures);
        Assert.Equal("", failure.Property);
        Assert.StartsWith("RI4601 RedisCluster \"cache\": Namespace \"prod\"", failure.Reason);
        Assert.Equal(
            ["get Namespace prod", "list Node", "review create secrets", "review patch secrets"],
            Requests);
        Assert.Empty(_engine.Lines);
    }

    [Fact]
    public async Task Check_TheStateLacksTheOldDeclaration_IsRefused()
    {
        var failures = await CheckAsync(Needs(), old: Needs().Remove("spec"));

        Assert.StartsWith("RI5003 cache-preflight: ", Assert.Single(failures).Reason);
    }

    [Fact]
    public async Task Check_OfAnotherComponent_FindingsNameIt()
    {
        _cluster.Objects.Remove("Namespace /prod");

        var failures = await CheckAsync(Needs().WithSpec("subject", new PropertyValue("TwemproxyPool \"shop\"")));

        Assert.StartsWith("RI4601 TwemproxyPool \"shop\": Namespace", Assert.Single(failures).Reason);
    }

    [Fact]
    public async Task Check_TooFewNodesForARequiredSpread_IsOnlyAWarning()
    {
        _cluster.Objects.Remove("Node /b");

        Assert.Empty(await CheckAsync(Needs()));

        Assert.Matches("^RI4602 .* keeps 2 members apart", Assert.Single(_engine.Lines).Message);
    }

    [Fact]
    public async Task Check_ClusterDoesntAnswer_SaysSoAndRefusesOnlyWhatIsWrongAnywhere()
    {
        _cluster.ConnectFailure = new UnreachableException(KubernetesErrors.ApiServerUnreachable.At("context"));

        Assert.Empty(await CheckAsync(Needs()));

        var line = Assert.Single(_engine.Lines);
        Assert.Equal((LogSeverity.Info, s_urn), (line.Severity, line.Urn));
        var findings = line.Message.Split('\n');
        Assert.Equal(2, findings.Length);
        Assert.Matches("^RI4606 RedisCluster \"cache\": .*: see RI4005", findings[0]);
        Assert.DoesNotContain("API server is unreachable", findings[0]);
        Assert.Matches("^RI4005 context: .*API server is unreachable", findings[1]);
        var failure = Assert.Single(await CheckAsync(Needs(image: "Redis:7")));
        Assert.StartsWith("RI4601", failure.Reason);
    }

    [Fact]
    public async Task Check_ClusterOfAnExistingComponentDoesntAnswer_Warns()
    {
        _cluster.ConnectFailure = new IOException("no route");

        Assert.Empty(await CheckAsync(Needs(), Needs().WithSpec("rules", Bags.List())));

        Assert.Contains(": no route", Assert.Single(_engine.Unchecked));
    }

    [Fact]
    public async Task Check_NoRightToListNodes_IsInformationNotARefusal()
    {
        _cluster.Forbidden = ["Node"];

        Assert.Empty(await CheckAsync(Needs()));

        Assert.Matches(
            "^RI4606 RedisCluster \"cache\": .* the number of nodes .*: nodes is forbidden: User \"test\" cannot list",
            Assert.Single(_engine.Lines).Message);
    }

    [Fact]
    public async Task Check_NothingNewSinceTheLastUp_NobodyIsAsked()
    {
        _cluster.Objects.Remove("Namespace /prod");

        Assert.Empty(await CheckAsync(Needs(), Needs()));

        Assert.Empty(Requests);
    }

    [Fact]
    public async Task Check_AnotherNamespaceThanBefore_EverythingIsAsked()
    {
        var old = Needs().SetItem("kubernetes", Bags.Kubernetes("test"));
        _cluster.Objects.Remove("Node /b");

        await CheckAsync(Needs(), old);

        Assert.Contains("keeps 2 members apart", Assert.Single(_engine.Lines).Message);
    }

    [Fact]
    public async Task Check_KubeconfigNotKnownYet_AsksNoOtherCluster()
    {
        var access = Bags.Map(("namespace", new PropertyValue("prod")), ("kubeconfig", PropertyValue.Computed));

        Assert.Empty(await CheckAsync(Needs().SetItem("kubernetes", access)));

        Assert.Empty(Requests);
        Assert.Contains("isn't known yet", Assert.Single(_engine.Lines).Message);
    }

    [Fact]
    public async Task Check_MalformedPreflight_IsRefusedWithThePath()
    {
        var inputs = Needs().WithSpec("nodePorts", Bags.List(new PropertyValue("x")));

        Assert.Matches(@"^RI3103 .*nodePorts\[0\]", Assert.Single(await CheckAsync(inputs, Needs())).Reason);
    }

    /// <summary>The needs stay in the state, so that the next check knows what stands.</summary>
    [Fact]
    public async Task CreateAndUpdate_Always_KeepTheInputsAndMakeNothing()
    {
        var provider = Provider();
        var created = await provider.Create(
            new CreateRequest(s_urn, Needs(), TimeSpan.Zero, preview: false), default);
        var other = Needs("redis:8.0");
        var diff = await provider.Diff(new DiffRequest(
            s_urn, created.Id!, Needs(), other.SetItem("kubernetes", Bags.Kubernetes("test")), [], Needs()), default);
        var updated = await provider.Update(new UpdateRequest(
            s_urn, created.Id!, Needs(), other, TimeSpan.Zero, [], false, Needs()), default);

        Assert.NotEmpty(created.Id!);
        Assert.Equal(Needs().Keys.Append("clusterIdentity").Order(), created.Outputs!.Keys.Order());
        Assert.Equal(["kubernetes", "spec"], diff.Diffs);
        Assert.Empty(diff.Replaces ?? []);
        Assert.Equal(other["spec"], updated.Outputs!["spec"]);
        Assert.Single(Requests, request => request == "list Node");
    }

    /// <summary>One that is there stays as it is: somebody else's labels are on it.</summary>
    [Fact]
    public async Task Create_NamespaceToBeMade_MadeWhereThereIsNone()
    {
        _cluster.Objects.Remove("Namespace /prod");
        var inputs = Needs().WithSpec("createsNamespace", new PropertyValue(true));
        var provider = Provider();

        await provider.Create(new CreateRequest(s_urn, inputs, TimeSpan.Zero, preview: true), default);
        Assert.Empty(_cluster.OfKind("Namespace"));
        var created = await provider.Create(new CreateRequest(s_urn, inputs, TimeSpan.Zero, preview: false), default);
        var made = Assert.Single(_cluster.OfKind("Namespace"));
        await provider.Update(new UpdateRequest(
            s_urn, created.Id!, inputs, inputs, TimeSpan.Zero, [], false, inputs), default);
        await provider.Delete(new DeleteRequest(s_urn, created.Id!, inputs, TimeSpan.Zero, inputs), default);

        Assert.Equal("prod", made.Name());
        Assert.Same(made, Assert.Single(_cluster.OfKind("Namespace")));
    }

    /// <summary>Data would be left behind, so it is refused; also when nobody can say that there is none.</summary>
    [Theory]
    [InlineData(true, 2)]
    [InlineData(null, 2)]
    [InlineData(false, 0)]
    public async Task Check_OtherDataLocation_IsRefusedUnlessNothingIsDeployed(bool? stands, int refused)
    {
        if (stands is true)
            _cluster.Add("Service", "cache");
        if (stands is null)
            _cluster.Forbidden = ["Service"];
        var desired = Immutable(("Name", "cache"), ("Storage", "ephemeral"), ("Workload", "Deployment"));

        var failures = await CheckAsync(
            desired, Immutable(("Name", "cache"), ("Storage", "claims"), ("Workload", "StatefulSet")));

        Assert.Equal(refused, failures.Count);
        Assert.All(failures, failure => Assert.StartsWith("RI4607 RedisCluster \"cache\": ", failure.Reason));
        if (refused > 0)
        {
            Assert.Matches(
                "Storage .* from claims to ephemeral.* { deployment: cache,.* To accept the loss of all its keys",
                failures[0].Reason);
        }

        Assert.Empty(await CheckAsync(desired, desired));
        Assert.Empty(await CheckAsync(desired, Needs()));
    }

    [Theory]
    [InlineData("True", 1)]
    [InlineData("False", 0)]
    public async Task Check_OtherNameAndNoService_IsRefusedIfAPodHasServed(string isReady, int refused)
    {
        _cluster.Objects["Pod prod/cache-0"] = JsonNode.Parse($$"""
            { "kind": "Pod", "metadata": { "name": "cache-0",
                "labels": { "of": "cache", "app.kubernetes.io/managed-by": "redisinfra" } },
              "status": { "conditions": [{ "type": "Ready", "status": "{{isReady}}" }] } }
            """)!.AsObject();

        var failures = await CheckAsync(
            Immutable(("Name", "queue")), Immutable(("Name", "cache")).WithSpec("pods", new PropertyValue("of=cache")));

        Assert.Equal(refused, failures.Count(failure => failure.Reason.Contains("Name would change from cache")));
    }

    /// <summary>The deployment runs, and the export belongs to its pool "b".</summary>
    [Theory]
    [InlineData("Pod", "cache-a-0", false)]
    [InlineData("Pod", "cache-b-0", true)]
    [InlineData("Secret", "cache-b-folders", true)]
    public async Task Check_OtherExport_IsRefusedOnceAServerMayHaveStartedOnIt(string kind, string name, bool isRefused)
    {
        _cluster.Add("Service", "cache");
        _cluster.Add(kind, name)["spec"] = JsonNode.Parse(
            """{ "volumes": [{ "name": "data", "persistentVolumeClaim": { "claimName": "data" } }] }""");
        var uses = InputValues.Write<NfsUse[]>([new("Storage", "cache-b-", ["cache-b-folders"])]);

        var failures = await CheckAsync(
            Immutable(("Storage", "NFS right:/export")).WithSpec("nfs", uses),
            Immutable(("Storage", "NFS wrong:/export")).WithSpec("nfs", uses));

        Assert.Equal(isRefused ? 1 : 0, failures.Count);
        Assert.All(failures, failure => Assert.Matches("^RI4607 .*#move-to-another-export", failure.Reason));
    }

    private static ImmutableDictionary<string, PropertyValue> Immutable(params (string, string)[] entries) =>
        Needs().WithSpec(
            "immutable", Bags.Map([.. entries.Select(entry => (entry.Item1, new PropertyValue(entry.Item2)))]));

    private static ImmutableDictionary<string, PropertyValue> Needs(string image = "redis:7.0") => Bags.Declare(
        new PreflightSpec
        {
            Subject = "RedisCluster \"cache\"",
            Service = "cache",
            Images = [new("Image", image)],
            Places = [new("members", 2, "kubernetes.io/hostname")],
            Rules = [new("", ["secrets"], ["create", "patch"], IsClusterWide: false)],
        },
        Bags.Kubernetes());

    private async Task<IList<CheckFailure>> CheckAsync(
        ImmutableDictionary<string, PropertyValue> inputs, ImmutableDictionary<string, PropertyValue>? old = null)
    {
        return await Provider().PreviewAsync(s_urn, old ?? ImmutableDictionary<string, PropertyValue>.Empty, inputs);
    }

    private RedisInfraProvider Provider() => _cluster.Provider(_engine);
}
