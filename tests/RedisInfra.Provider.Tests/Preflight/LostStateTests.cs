using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Provider.Tests.Preflight;

public sealed class LostStateTests
{
    private const string Adopted = "adopted";
    private static readonly Urn s_urn = new("urn:pulumi:dev::shop::redisinfra:index:Preflight::cache-preflight");
    private readonly FakeObjects _cluster = new() { Served = { "v1/Pod" } };

    public LostStateTests() => Environment.SetEnvironmentVariable("REDISINFRA_ADOPT", $"test/cache, prod/{Adopted}");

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

        Assert.Equal(
            "RI4703 RedisCluster \"cache\": it isn't in the state of this stack, but it exists in the cluster: "
            + $"{kind} prod/{name}. Use the stack and the backend that deployed it, or choose another name. If its "
            + "state is lost, follow docs/lost-state.md: run up once with what was deployed last, and with "
            + "REDISINFRA_ADOPT=prod/cache and PULUMI_K8S_UPSERT_EXISTING_OBJECTS=true. Nothing was changed.",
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
    public async Task Check_OnlyKeptClaimsAndObjectsOfOthers_Accepts()
    {
        _cluster.Add("PersistentVolumeClaim", "cache-data");
        _cluster.Add("Service", "cache", "other");

        Assert.Empty(await CheckAsync([], Bags.Preflight()));
    }

    [Fact]
    public async Task Check_Adopted_NeedsTheCopiesOfItsPasswords()
    {
        _cluster.Add("Secret", $"{Adopted}-auth", Adopted);
        Assert.StartsWith("RI4704", Assert.Single(await CheckAsync([], Bags.Preflight(Adopted))));

        _cluster.Add("Secret", $"{Adopted}-generated", Adopted);
        Assert.Empty(await CheckAsync([], Bags.Preflight(Adopted)));
        await CreateAsync(Bags.Preflight(Adopted));
    }

    [Fact]
    public async Task Create_SecretsCantBeRead_Refuses()
    {
        _cluster.Forbidden = "Secret";

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => CreateAsync(Bags.Preflight()));

        Assert.StartsWith("RI4705", refused.Message);
    }

    private async Task<IEnumerable<string>> CheckAsync(
        ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> inputs) =>
        (await _cluster.Provider(new()).PreviewAsync(s_urn, old, inputs)).Select(failure => failure.Reason);

    private Task<CreateResponse> CreateAsync(ImmutableDictionary<string, PropertyValue> inputs) =>
        _cluster.Provider(new()).Create(new CreateRequest(s_urn, inputs, TimeSpan.Zero, false), default);
}
