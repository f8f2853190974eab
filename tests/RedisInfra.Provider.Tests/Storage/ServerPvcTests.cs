using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Storage;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Storage;

public sealed class ServerPvcTests
{
    private const string Claim = "PersistentVolumeClaim prod/cache-data";
    private static readonly Urn s_urn = new("urn:pulumi:dev::shop::redisinfra:index:Volumes::cache-volumes");
    private readonly FakeKubernetes _cluster = new();
    private readonly FakeEngine _engine = new();

    [Fact]
    public async Task Create_AfterADeletionThatKeptTheClaim_UsesItAsItIs()
    {
        await CreateAsync(Inputs("retain"));
        var kept = _cluster.Objects[Claim];
        Assert.Equal("1Gi", (string?)kept["spec"]!["resources"]!["requests"]!["storage"]);

        await DeleteAsync(Inputs("retain"));
        await CreateAsync(Inputs("retain", storageClass: "other"));

        Assert.Same(kept, _cluster.Objects[Claim]);
        Assert.Contains("This may be the only copy of the data", _engine.Lines[0].Message);
        Assert.Contains("exists already, with its data", _engine.Lines[1].Message);
    }

    [Fact]
    public async Task Delete_DeclaredSo_DeletesTheClaim()
    {
        await CreateAsync(Inputs("delete"));

        await DeleteAsync(Inputs("delete"));

        Assert.Empty(_cluster.Objects);
    }

    [Fact]
    public async Task Delete_PvcsOfAStatefulSet_LeavesThemToItsDrain()
    {
        await CreateAsync(Inputs("delete"));

        await DeleteAsync(Inputs("delete").WithSpec("pods", Bags.List(new PropertyValue("cache-0"))));

        Assert.Contains(Claim, _cluster.Objects);
    }

    /// <summary>With --replace, the engine creates the resource again and then deletes the old one.</summary>
    [Theory]
    [InlineData("StatefulSet")]
    [InlineData("Deployment")]
    public async Task Delete_ItsServerStillExists_KeepsTheClaim(string kind)
    {
        var inputs = Inputs("delete").SetItem("kubernetes", Bags.Map(
            ("namespace", new("prod")), ("deployment", new("cache")), ("claimPolicy", new("delete"))));
        await CreateAsync(inputs);
        _cluster.Add(kind, "cache");

        await DeleteAsync(inputs);

        Assert.Contains(Claim, _cluster.Objects);
    }

    [Fact]
    public async Task Delete_NobodyKnowsWhetherItsServerExists_KeepsTheClaim()
    {
        var inputs = Inputs("delete").SetItem("kubernetes", Bags.Map(
            ("namespace", new("prod")), ("deployment", new("cache")), ("claimPolicy", new("delete"))));
        await CreateAsync(inputs);
        _cluster.Forbidden = ["StatefulSet", "Deployment"];

        await Assert.ThrowsAsync<UnreachableException>(() => DeleteAsync(inputs));

        Assert.Contains(Claim, _cluster.Objects);
    }

    [Theory]
    [InlineData("labels", "{}", "RI4613")]
    [InlineData("deletionTimestamp", "\"2030-01-01T00:00:00Z\"", "RI4614")]
    public async Task Create_ClaimOfOthersOrOneThatGoes_IsRefused(string field, string value, string code)
    {
        await CreateAsync(Inputs("retain"));
        _cluster.Objects[Claim]["metadata"]![field] = JsonNode.Parse(value);

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => CreateAsync(Inputs("retain")));

        Assert.StartsWith($"{code} PVC \"prod/cache-data\": ", refused.Message);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Update_PvcIsGone_ReportsTheLoss(bool isPreview)
    {
        var inputs = Inputs("retain");

        await _cluster.Provider(_engine).Update(
            new UpdateRequest(s_urn, "id", inputs, inputs, TimeSpan.Zero, [], isPreview, inputs), default);

        Assert.Equal(EffectKind.DataLoss, Effect.In(Assert.Single(_engine.Lines).Message)?.Kind);
    }

    private static ImmutableDictionary<string, PropertyValue> Inputs(string policy, string? storageClass = null) =>
        Bags.Declare(
            new VolumesSpec("cache", Pods: [], [new("cache-data", "1Gi", storageClass)])
            {
                Labels = new Dictionary<string, string> { ["app"] = "cache" },
            },
            Bags.Kubernetes(policy: policy));

    private Task<CreateResponse> CreateAsync(ImmutableDictionary<string, PropertyValue> inputs) =>
        _cluster.Provider(_engine).Create(new CreateRequest(s_urn, inputs, TimeSpan.Zero, false), default);

    private Task DeleteAsync(ImmutableDictionary<string, PropertyValue> inputs) =>
        _cluster.Provider(_engine).Delete(new DeleteRequest(s_urn, "id", inputs, TimeSpan.Zero, inputs), default);
}
