using System.Text.Json.Nodes;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Status;
using RedisInfra.Contract.Documents;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Health;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Tests;

namespace RedisInfra.Cli.Tests.Deployed;

public sealed class RecordedDeploymentsTests
{
    private static readonly PodLocation s_location = new("prod", "on-call", Kubeconfig: null);

    private readonly FakeKubernetes _cluster = new();

    [Fact]
    public async Task Read_CompleteRecord_GivesWhatTheStateWould_InTheClusterOfTheCommandLine()
    {
        var preflight = Preflight();
        preflight.Inputs["kubernetes"] = new JsonObject { ["namespace"] = "other", ["kubeconfig"] = "planted" };
        AddRecord(isComplete: true, preflight, Servers("Drain", 3), Servers("Topology", 3));

        var deployment = Assert.Single(await ReadAsync());

        Assert.Equal(s_location with { Identity = _cluster.Identity, CaSecret = "orders-tls" }, deployment.Location);
        Assert.Equal(("orders", true, false), (deployment.Name, deployment.IsCreated, deployment.HasUnfinishedResize));
        var login = Assert.Single(deployment.ReadLogins());
        Assert.Equal(("orders-access", null), (login.PasswordSecret, login.Access.Password));
        Assert.Equal(["RI4971"], NotesOf(deployment));
    }

    [Fact]
    public async Task Read_UpdateHasFailedAfterItsDrain_KnowsTheNewMembers()
    {
        AddRecord(isComplete: false, Preflight(), Servers("Drain", 4), Servers("Topology", 3));

        var deployment = Assert.Single(await ReadAsync());

        Assert.True(deployment is { HasIncompleteRecord: true, HasUnfinishedResize: true });
        Assert.Equal(4, Assert.Single(deployment.ReadLogins()).GrownCluster!.Members.Length);
    }

    [Fact]
    public async Task Read_StopHasFailed_IsNotStopped()
    {
        AddRecord(isComplete: false, Preflight(isStopped: true), Servers("Topology", 3));

        Assert.False(Assert.Single(await ReadAsync()).IsStopped);
    }

    [Fact]
    public async Task Read_OneRecordIsMissing_ItsDeploymentIsUnknown_AndTheOtherIsReadable()
    {
        AddRecord(isComplete: true, Preflight(), Servers("Topology", 3));
        AddConfigMap("carts-mark");

        var deployments = await ReadAsync();

        Assert.Equal(["orders"], new StackRecords(deployments).Deployments.Select(found => found.Name));
        var status = await DeploymentStatus.ReadAsync(deployments[0], default);
        Assert.Equal(HealthLevel.Unknown, status.Health.Level);
        Assert.Matches(
            "^RI5010 carts: .* carts-declaration, is missing.* `up` writes it again", $"{status.Health.Findings[0]}");
    }

    [Fact]
    public async Task Read_RecordOfANewerVersion_IsUnreadable()
    {
        var topology = Servers("Topology", 3);
        topology.Inputs["spec"]!["colour"] = "red";
        AddRecord(isComplete: true, Preflight(), topology);

        Assert.Contains("from a newer version", $"{Assert.Single(await ReadAsync()).FormatError}");
    }

    [Theory]
    [InlineData("")]
    [InlineData("ZGFtYWdlZA==")]
    public async Task Read_DamagedEntry_IsUnreadable(string base64)
    {
        AddRecord(isComplete: true, Preflight(), Servers("Topology", 3))["binaryData"]!["1"] = base64;

        Assert.Contains("is damaged", $"{Assert.Single(await ReadAsync()).FormatError}");
    }

    [Fact]
    public async Task Read_NamespaceWithoutDeployments_IsRefused() => Assert.Contains(
        "has no deployment of RedisInfra", (await Assert.ThrowsAsync<DiagnosticException>(ReadAsync)).Message);

    [Fact]
    public async Task Read_WithoutThePermission_NamesTheRole()
    {
        _cluster.Forbidden = ["ConfigMap"];

        Assert.Contains("the Role in", (await Assert.ThrowsAsync<UnreachableException>(ReadAsync)).Message);
    }

    private static IEnumerable<string> NotesOf(DeployedComponent deployment) =>
        from finding in DeploymentStatus.From(deployment, new([]), new Observation(default)).Health.Findings
        where finding.Level == HealthLevel.Ok
        select finding.Message.Code;

    private static RecordedResource Preflight(bool isStopped = false) => Resource("Preflight", new()
    {
        ["spec"] = new JsonObject(),
        [Declaration.InputName] = ToJson(new Declaration([]) { IsStopped = isStopped }),
    });

    private static RecordedResource Servers(string type, int shards)
    {
        var members = Enumerable.Range(0, shards).Select(shard => new Member($"orders-{shard}", shard, 0, "host", 1));
        var spec = ToJson(new ClusterSpec("orders", [.. members]));
        return Resource(type, new() { ["kind"] = ClusterSpec.Kind, ["spec"] = spec, ["domain"] = "prod.svc" });
    }

    private static RecordedResource Resource(string type, JsonObject inputs) => new(
        $"shop:app:Shop$redisinfra:index:RedisCluster$redisinfra:index:{type}::orders-{type.ToLowerInvariant()}",
        $"redisinfra:index:{type}", inputs, type == "Preflight" ? null : "orders-tls");

    private static JsonObject ToJson<T>(T record) => StateDocument.Parse(SpecJson.Write(record).GetRawText());

    private JsonObject AddRecord(bool isComplete, params RecordedResource[] resources)
    {
        var entries = resources.Index().ToDictionary(entry => $"{entry.Index}", entry => Document.Write(entry.Item));
        var configMap = AddConfigMap("orders-declaration");
        foreach (var (field, content) in new DeclarationRecord(entries, isComplete).ToPatch(removed: []))
            configMap[field] = content!.DeepClone();
        return configMap;
    }

    private JsonObject AddConfigMap(string name)
    {
        var labels = new JsonObject { ["app.kubernetes.io/managed-by"] = "redisinfra" };
        var metadata = new JsonObject { ["name"] = name, ["namespace"] = "prod", ["labels"] = labels };
        return _cluster.Objects[$"ConfigMap prod/{name}"] = new() { ["kind"] = "ConfigMap", ["metadata"] = metadata };
    }

    private async Task<IReadOnlyList<DeployedComponent>> ReadAsync()
    {
        var client = await _cluster.Environment().OpenKubernetes(s_location.Settings, default);
        return await RecordedDeployments.ReadAsync(client, s_location, default);
    }
}
