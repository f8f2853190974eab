using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Monitoring;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Monitoring;

/// <summary>Objects of kinds that a cluster may not serve: made where they can be, and told where not.</summary>
public sealed class MonitoringObjectsTests
{
    private const string Monitor = "monitoring.coreos.com/v1/ServiceMonitor";
    private const string Rule = "monitoring.coreos.com/v1/PrometheusRule";
    private static readonly Urn s_urn = new("urn:pulumi:dev::redis::redisinfra:index:MonitoringObjects::cache");
    private static readonly ImmutableDictionary<string, PropertyValue> s_none =
        ImmutableDictionary<string, PropertyValue>.Empty;

    private readonly FakeEngine _engine = new();
    private readonly FakeKubernetes _cluster = new();
    private readonly RedisInfraProvider _provider;

    public MonitoringObjectsTests() => _provider = _cluster.Provider(_engine);

    [Fact]
    public async Task Check_KindsThatAreMissing_AreToldAndLeftOut()
    {
        _cluster.CustomKinds.Add(Monitor);

        var made = await CreateAsync(await CheckAsync(s_none, Inputs()));

        Assert.StartsWith(
            "RI4610 monitoring of \"cache\": The cluster has no monitoring.coreos.com/v1/PrometheusRule. ",
            Assert.Single(_engine.Lines).Message);
        Assert.Equal([Monitor], Texts(made["served"]));
        Assert.Equal(["ServiceMonitor prod/cache"], _cluster.Objects.Keys);
    }

    [Fact]
    public async Task Check_RequiredAndMissing_Refused()
    {
        var inputs = Inputs().WithSpec("isRequired", new PropertyValue(true));

        var response = await _provider.Check(new CheckRequest(s_urn, s_none, inputs, []), CancellationToken.None);

        Assert.StartsWith("RI4008", Assert.Single(response.Failures!).Reason, StringComparison.Ordinal);
        await Assert.ThrowsAsync<DiagnosticException>(() => CreateAsync(inputs));
        Assert.Empty(_cluster.Objects);
    }

    /// <summary>Nothing differs until the kinds are there; then that alone is a difference.</summary>
    [Fact]
    public async Task Diff_KindsThatCameLater_IsAnUpdateThatMakesTheObjects()
    {
        var old = await CheckAsync(s_none, Inputs());
        var outputs = await CreateAsync(old);
        Assert.False((await DiffAsync(old, outputs, await CheckAsync(old, Inputs()))).Changes);
        _cluster.CustomKinds.UnionWith([Monitor, Rule]);

        var desired = await CheckAsync(old, Inputs());
        var diff = await DiffAsync(old, outputs, desired);
        Assert.Equal(["served"], diff.Diffs);
        await UpdateAsync(old, outputs, desired);

        Assert.Equal(2, _cluster.Objects.Count);
    }

    [Fact]
    public async Task Check_NobodyAnswers_KeepsWhatWasKnown()
    {
        _cluster.CustomKinds.UnionWith([Monitor, Rule]);
        var old = await CheckAsync(s_none, Inputs());
        _cluster.ConnectFailure = new IOException("nobody answers");

        Assert.Equal([Monitor, Rule], Texts((await CheckAsync(old, Inputs()))["served"]));
        Assert.DoesNotContain("served", (await CheckAsync(s_none, Inputs())).Keys);
        Assert.Equal(["RI4690", "RI4606"], _engine.Lines.Select(line => line.Message[..6]));
    }

    [Fact]
    public async Task Update_ObjectThatIsNotDeclaredAnyMore_IsDeleted()
    {
        _cluster.CustomKinds.UnionWith([Monitor, Rule]);
        var old = await CheckAsync(s_none, Inputs());
        var outputs = await CreateAsync(old);

        await UpdateAsync(old, outputs, await CheckAsync(old, Inputs("ServiceMonitor")));
        Assert.Equal(["ServiceMonitor prod/cache"], _cluster.Objects.Keys);
    }

    [Fact]
    public async Task Create_ObjectOfSomethingElse_IsNotTakenOver()
    {
        _cluster.CustomKinds.UnionWith([Monitor, Rule]);
        _cluster.Objects["PrometheusRule prod/cache"] = new JsonObject { ["spec"] = "theirs" };

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => CreateAsync(Inputs()));
        Assert.Contains("RI4613", refused.Message);
        Assert.Equal("theirs", (string)_cluster.Objects["PrometheusRule prod/cache"]["spec"]!);

        // What a killed run of this resource made is taken up.
        _cluster.Objects.Remove("PrometheusRule prod/cache");
        await CreateAsync(Inputs());
    }

    [Fact]
    public async Task ReadAndDelete_ByWhatStands()
    {
        _cluster.CustomKinds.UnionWith([Monitor, Rule]);
        var inputs = await CheckAsync(s_none, Inputs());
        var outputs = await CreateAsync(inputs);
        _cluster.Objects.Remove("PrometheusRule prod/cache");

        var read = await _provider.Read(new ReadRequest(s_urn, "prod/cache", outputs, inputs), CancellationToken.None);
        Assert.Single(read.Inputs!.ToImmutableDictionary().Require<MonitoringObjectsSpec>("spec").Objects);
        Assert.True((await DiffAsync(read.Inputs!.ToImmutableDictionary(), outputs, inputs)).Changes);

        await _cluster.Provider(new()).Delete(
            new DeleteRequest(s_urn, "prod/cache", outputs, TimeSpan.Zero, inputs), CancellationToken.None);
        Assert.Empty(_cluster.Objects);
        read = await _provider.Read(new ReadRequest(s_urn, "prod/cache", outputs, inputs), CancellationToken.None);
        Assert.Equal("", read.Id);
    }

    private static ImmutableDictionary<string, PropertyValue> Inputs(params string[] kinds)
    {
        var objects = (kinds.Length == 0 ? ["ServiceMonitor", "PrometheusRule"] : kinds).Select(kind => new JsonObject
        {
            ["apiVersion"] = "monitoring.coreos.com/v1",
            ["kind"] = kind,
            ["metadata"] = new JsonObject { ["name"] = "cache", ["namespace"] = "prod" },
        });
        return Bags.Declare(new MonitoringObjectsSpec("cache", [.. objects], IsRequired: false));
    }

    private static List<string> Texts(PropertyValue value) => value.TryGetArray(out var items)
        ? [.. items.Select(item => item.TryGetString(out var text) ? text : "")] : [];

    private async Task<ImmutableDictionary<string, PropertyValue>> CheckAsync(
        ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> inputs)
    {
        var response = await _provider.Check(new CheckRequest(s_urn, old, inputs, []), CancellationToken.None);
        Assert.Empty(response.Failures ?? []);
        return response.Inputs!.ToImmutableDictionary();
    }

    private async Task<ImmutableDictionary<string, PropertyValue>> CreateAsync(
        ImmutableDictionary<string, PropertyValue> inputs) => (await _provider.Create(
            new CreateRequest(s_urn, inputs, TimeSpan.Zero, preview: false), CancellationToken.None))
        .Outputs!.ToImmutableDictionary();

    private Task<DiffResponse> DiffAsync(
        ImmutableDictionary<string, PropertyValue> oldInputs, ImmutableDictionary<string, PropertyValue> outputs,
        ImmutableDictionary<string, PropertyValue> inputs) => _provider.Diff(
        new DiffRequest(s_urn, "prod/cache", outputs, inputs, [], oldInputs), CancellationToken.None);

    private Task UpdateAsync(
        ImmutableDictionary<string, PropertyValue> oldInputs, ImmutableDictionary<string, PropertyValue> outputs,
        ImmutableDictionary<string, PropertyValue> inputs) => _provider.Update(
        new UpdateRequest(s_urn, "prod/cache", outputs, inputs, TimeSpan.Zero, [], false, oldInputs),
        CancellationToken.None);
}
