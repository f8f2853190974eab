using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Components.Tests.Shared;

public sealed class DeploymentNameTests
{
    /// <summary>The preflight finds leftovers by this name, also those of a component inside of its own.</summary>
    [Theory]
    [MemberData(nameof(MonitoredTopologies.Names), MemberType = typeof(MonitoredTopologies))]
    public async Task Children_OfOurProvider_AllNameTheDeclaredComponent(string topology)
    {
        var run = await ClusterRun.OfAsync(() => MonitoredTopologies.Declare(topology, new(), new()));

        var names = run.Mocks.Requests.Select(request => request.Inputs.GetValueOrDefault("kubernetes"))
            .OfType<ImmutableDictionary<string, object>>().Select(place => place.GetValueOrDefault("deployment"));
        Assert.Equal("cache", Assert.Single(names.Distinct()));
    }

    [Theory, Topologies]
    public async Task Name_DiffersFromThePulumiName_OnlyUrnsAndMessagesHaveThePulumiName(string topology)
    {
        var usual = await ClusterRun.OfAsync(() => FullDeployment.Declare(topology, "cache", _ => { }));

        var named = await ClusterRun.OfAsync(() => DeclareCache(topology, "West", "default"));

        Assert.All(named.Mocks.Requests, request => Assert.StartsWith("West", request.Name));
        Assert.Equal(ArgsChanges.Declared(usual), ArgsChanges.Declared(named).Replace("West", "cache"));
        var inputs = named.Mocks.Requests.SelectMany(request => ManifestYaml.Write(request.Inputs).Split('\n'));
        Assert.All(inputs.Where(line => line.Contains("West")), line => Assert.Matches(@"[a-z] \\?""West", line));
    }

    [Fact]
    public async Task Name_TwiceInOneNamespace_IsRefused()
    {
        var refusal = await Assert.ThrowsAsync<RunException>(() => ClusterRun.OfAsync(() =>
        {
            DeclareCache("zookeeper", "east", "shop");
            DeclareCache("zookeeper", "west", "shop");
        }));

        refusal.Message.Says("is also created by", "\"east\"", "\"west\"");
    }

    [Fact]
    public async Task Name_TwiceInAProgramInAnotherLanguage_IsRefusedByTheProvider()
    {
        var stack = await FakeStack.DeployAsync("standalone");
        var (urn, inputs, _) = stack.State["cache-preflight"];
        var provider = stack.Cluster.Provider(new());
        await provider.Check(new(urn, inputs, inputs, []), default);

        var second = await provider.Check(new(new($"{urn}".Replace("::cache", "::west")), [], inputs, []), default);

        Assert.Single(second.Failures!).Reason.Says("another deployment \"cache\" in namespace \"prod\"");
    }

    [Theory, Topologies, Trait("Category", "Default")]
    public async Task Name_ChangedOrRemoved_IsRefused(string topology)
    {
        var stack = new FakeStack(topology);
        await stack.UpAsync("name: first");

        await stack.RefusesAsync("name: second", "RI4607 ", "Name would change from first to second");
        await stack.RefusesAsync("", "RI4607 ", "Name would change from first to cache");
    }

    [Fact]
    public async Task Delete_AnotherPulumiNameHasAdoptedTheDeployment_IsRefused()
    {
        var stack = await FakeStack.DeployAsync("standalone");
        var (urn, inputs, outputs) = stack.State["cache-last-check"];
        var provider = stack.Cluster.Provider(new());
        await provider.Check(new(new($"{urn}".Replace("::cache", "::west")), inputs, inputs, []), default);

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(
            () => provider.Delete(new(urn, "id", outputs, TimeSpan.Zero, inputs), default));

        refusal.Message.Says("RI2026 prod/cache", "pulumi state delete");
    }

    private static void DeclareCache(string topology, string resourceName, string @namespace) =>
        FullDeployment.Declare(topology, resourceName, args => (args.Name, args.Namespace) = ("cache", @namespace));
}
