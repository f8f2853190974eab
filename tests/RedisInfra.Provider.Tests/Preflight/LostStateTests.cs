using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Preflight;

public sealed class LostStateTests
{
    private const string Adopted = "adopted";
    private static readonly Urn s_urn = new("urn:pulumi:dev::shop::redisinfra:index:Preflight::cache-preflight");
    private readonly FakeKubernetes _cluster = new();

    public LostStateTests()
    {
        Environment.SetEnvironmentVariable("REDISINFRA_ADOPT", $"test/cache, prod/{Adopted}");
        _cluster.Add("Namespace", "prod");
    }

    [Theory]
    [InlineData("ConfigMap", "cache-mark")]
    [InlineData("Secret", "cache-auth")]
    [InlineData("Secret", "cache-access")]
    [InlineData("Service", "cache")]
    public async Task CheckAndCreate_NewButAnObjectExists_RefuseWithTheWayBack(string kind, string name)
    {
        _cluster.Add(kind, name);

        var failure = Assert.Single(await CheckAsync([], Bags.Preflight()));
        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => CreateAsync(Bags.Preflight()));

        Assert.Matches(
            $"^RI4703 RedisCluster \"cache\": .*: {kind} prod/{name}\\. .*lost-state.md.* REDISINFRA_ADOPT=prod/cache "
            + "and PULUMI_K8S_UPSERT_EXISTING_OBJECTS=true",
            failure);
        Assert.Equal(failure, refused.Message);
    }

    [Fact]
    public async Task Check_AfterAFailedFirstUpdate_RefusesOnlyTheNameOfAnotherDeployment()
    {
        _cluster.Add("ConfigMap", "cache-mark");

        Assert.Empty(await CheckAsync(Bags.Preflight(), Bags.Preflight()));
        Assert.StartsWith("RI4703", Assert.Single(await CheckAsync(Bags.Preflight("other"), Bags.Preflight())));
    }

    [Fact]
    public async Task Check_OnlyKeptPvcsAndObjectsOfOthers_Accepts()
    {
        _cluster.Add("PersistentVolumeClaim", "cache-data");
        _cluster.Add("Service", "cache", "other");

        Assert.Empty(await CheckAsync([], Bags.Preflight()));
    }

    [Fact]
    public async Task Check_Adopted_NeedsTheCopiesOfItsPasswords()
    {
        _cluster.Add("Secret", $"{Adopted}-auth", Adopted);
        Assert.Matches($"^RI4708 .*{Adopted}-generated", Assert.Single(await CheckAsync([], Bags.Preflight(Adopted))));

        _cluster.Add("Secret", $"{Adopted}-generated", Adopted);
        Assert.Empty(await CheckAsync([], Bags.Preflight(Adopted)));
        await CreateAsync(Bags.Preflight(Adopted));
    }

    [Theory]
    [InlineData("a=2 b=2", "claims", null)]
    [InlineData("a=2 b=1", "claims", "StatefulSet b has the size 2 and is declared with 1")]
    [InlineData("a=2", "claims", "StatefulSet b has the size 2 and isn't declared")]
    [InlineData("a=2 b=2 c=2", "claims", "StatefulSet c doesn't exist and is declared with 2")]
    [InlineData("a=3 b=2", "ephemeral",
        "Storage is claims and is declared as ephemeral; StatefulSet a has the size 2 and is declared with 3")]
    public async Task Check_Adopted_OnlyAsItIsDeployed(string sizes, string storage, string? differences)
    {
        Deploy("a", "b");
        _cluster.Add("Service", Adopted, Adopted);

        var refusals = await CheckAsync([], Declared(sizes, storage));

        if (differences is null)
            Assert.Empty(refusals);
        else
            Assert.Matches($"^RI4708 RedisCluster \"{Adopted}\": .*: {differences}\\. ", Assert.Single(refusals));
    }

    [Fact]
    public async Task Check_AdoptedAfterAFailedFirstUpdate_MayLackStatefulSets()
    {
        Deploy("a");

        Assert.Empty(await CheckAsync([], Declared("a=2 b=2", "claims")));
    }

    [Fact]
    public async Task Create_AdoptedServiceLeadsElsewhere_NeedsConsent()
    {
        _cluster.Add("Secret", $"{Adopted}-generated", Adopted);
        _cluster.Add("Service", Adopted, Adopted)["spec"] =
            JsonNode.Parse("""{ "type": "ExternalName", "externalName": "successor.example" }""");
        var declaration = new Declaration([new(Kinds.Service, Adopted)]);
        var inputs = Bags.Preflight(Adopted).SetItem(Declaration.InputName, InputValues.Write(declaration));
        var request = new CreateRequest(s_urn, inputs, TimeSpan.Zero, preview: false);

        var refused = await Assert.ThrowsAsync<DiagnosticException>(
            () => _cluster.Provider(new()).Create(request, default));

        Assert.StartsWith("RI4923", refused.Message);
    }

    [Fact]
    public async Task Create_SecretsCantBeRead_Refuses()
    {
        _cluster.Forbidden = ["Secret"];

        var refused = await Assert.ThrowsAsync<UnreachableException>(() => CreateAsync(Bags.Preflight()));

        Assert.StartsWith("RI4614", refused.Message);
    }

    private void Deploy(params string[] sets)
    {
        _cluster.Add("Secret", $"{Adopted}-generated", Adopted);
        _cluster.Add("ConfigMap", $"{Adopted}-mark", Adopted)["metadata"]!["annotations"] =
            new JsonObject { [ImmutableAnnotation.Key] = $"Name: {Adopted}\nStorage: claims" };
        foreach (var name in sets)
            _cluster.Add("StatefulSet", name, Adopted)["spec"]!["replicas"] = 2;
    }

    private static ImmutableDictionary<string, PropertyValue> Declared(string sizes, string storage) =>
        Bags.Preflight(Adopted).WithSpec("immutable", Bags.Map(("Storage", new(storage)))).WithSpec(
            "sizes", Bags.Map([.. sizes.Split(' ').Select(size => (size[..1], new PropertyValue(size[2] - '0')))]));

    private async Task<IEnumerable<string>> CheckAsync(
        ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> inputs) =>
        (await _cluster.Provider(new()).PreviewAsync(s_urn, old, inputs)).Select(failure => failure.Reason);

    private Task<CreateResponse> CreateAsync(ImmutableDictionary<string, PropertyValue> inputs) =>
        _cluster.Provider(new()).Create(new CreateRequest(s_urn, inputs, TimeSpan.Zero, false), default);
}
