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
    public async Task Create_AfterADeletionThatKeptThePvc_UsesItAsItIs()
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
    public async Task Delete_DeclaredSo_DeletesThePvc()
    {
        await CreateAsync(Inputs("delete"));

        await DeleteAsync(Inputs("delete"));

        Assert.DoesNotContain(Claim, _cluster.Objects);
    }

    [Fact]
    public async Task Delete_WithoutARelease_KeepsThePvc()
    {
        await CreateAsync(Inputs("delete"));
        _cluster.RecordGroups("cache");

        await DeleteAsync(Inputs("delete"));

        Assert.Contains(Claim, _cluster.Objects);
    }

    /// <summary>A transform has told Pulumi to retain the workload.</summary>
    [Fact]
    public async Task Delete_ItsPodStillRuns_KeepsThePvc()
    {
        await CreateAsync(Inputs("delete"));
        _cluster.Add("Pod", "cache-0")["spec"] = JsonNode.Parse("""
            { "containers": [],
              "volumes": [{ "name": "data", "persistentVolumeClaim": { "claimName": "cache-data" } }] }
            """);

        await DeleteAsync(Inputs("delete"));

        Assert.Contains(Claim, _cluster.Objects);
    }

    [Fact]
    public async Task Delete_NobodyKnowsWhetherItIsReleased_KeepsThePvc()
    {
        await CreateAsync(Inputs("delete"));
        _cluster.Forbidden = ["ConfigMap"];

        await Assert.ThrowsAsync<UnreachableException>(() => DeleteAsync(Inputs("delete")));

        Assert.Contains(Claim, _cluster.Objects);
    }

    [Theory]
    [InlineData("labels", "{}", "RI4613")]
    [InlineData("deletionTimestamp", "\"2030-01-01T00:00:00Z\"", "RI4614")]
    public async Task Create_PvcOfOthersOrOneThatGoes_IsRefused(string field, string value, string code)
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
                Labels = new Dictionary<string, string> { ["app.kubernetes.io/instance"] = "cache" },
            },
            Bags.Pvcs(policy));

    private Task<CreateResponse> CreateAsync(ImmutableDictionary<string, PropertyValue> inputs) =>
        _cluster.Provider(_engine).Create(new CreateRequest(s_urn, inputs, TimeSpan.Zero, false), default);

    private Task DeleteAsync(ImmutableDictionary<string, PropertyValue> inputs) =>
        _cluster.Provider(_engine).Delete(new DeleteRequest(s_urn, "id", inputs, TimeSpan.Zero, inputs), default);
}
