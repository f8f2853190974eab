using System.Collections.Immutable;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Stopping;

public sealed class StoppableResourceTests
{
    private readonly RedisInfraProvider _provider =
        new FakeKubernetes { Requested = request => Assert.Fail($"unexpected request: {request}") }.Provider(new());

    public static TheoryData<string> Kinds => ["cluster", "sentinel", "twemproxy", "zookeeper"];

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, true)]
    [InlineData(true, false)]
    public async Task Check_FewerShardsWithoutServers_IsRefused(bool wasStopped, bool isStopped)
    {
        var old = Declare(TopologyBags.Create(TopologyBags.Cluster(shards: 4)), wasStopped);
        var declared = Declare(TopologyBags.Create(TopologyBags.Cluster(shards: 3)), isStopped);

        var response = await _provider.Check(new CheckRequest(TopologyBags.Drain, old, declared, []), default);

        Assert.StartsWith("RI4751", Assert.Single(response.Failures!).Reason);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task Topology_Stopped_StaysInTheStateAndAsksNoServer(string kind)
    {
        var urn = TopologyBags.Topology;
        var running = TopologyBags.ForKind(kind);
        var stopped = Declare(running, isStopped: true);

        var updated = await _provider.Update(
            new UpdateRequest(urn, "id", running, stopped, TimeSpan.Zero, [], preview: false, running), default);
        var outputs = updated.Outputs!.ToImmutableDictionary();
        var diff = await _provider.Diff(new DiffRequest(urn, "id", outputs, stopped, [], stopped), default);
        var read = await _provider.Read(new ReadRequest(urn, "id", outputs, stopped), default);

        Assert.Equal("stopped", outputs.Text("state"));
        Assert.True(outputs["password"].IsSecret);
        Assert.False(diff.Changes);
        Assert.Equal("id", read.Id);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task Drain_Starting_KeepsItsPodsAndAsksNoServer(string kind)
    {
        var running = TopologyBags.ForKind(kind);
        var stopped = Declare(running, isStopped: true);
        var outputs = stopped.Add("safePods", PropertyValues.Texts(["cache-0"]));

        var started = await _provider.Update(
            new UpdateRequest(TopologyBags.Drain, "id", outputs, running, TimeSpan.Zero, [], preview: false, stopped),
            default);

        Assert.Equal("cache-0", Assert.Single(TopologyBags.SafePods(started.Outputs!)));
        Assert.False(started.Outputs!.ContainsKey("stopped"));
    }

    [Fact]
    public async Task Drain_OfAPoolThatIsAddedWhileStopped_IsRefused()
    {
        var inputs = Declare(TopologyBags.ForKind("twemproxy"), isStopped: true);
        var request = new CreateRequest(TopologyBags.Drain, inputs, TimeSpan.Zero, preview: true);

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(() => _provider.Create(request, default));

        Assert.StartsWith("RI4752", refusal.Message);
    }

    private static ImmutableDictionary<string, PropertyValue> Declare(
        ImmutableDictionary<string, PropertyValue> inputs, bool isStopped) =>
        isStopped ? inputs.Add("stopped", new(true)) : inputs;
}
