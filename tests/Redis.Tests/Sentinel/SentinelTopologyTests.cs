using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Provider;
using RedisInfra.Provider.Shared;

namespace Redis.Tests.Sentinel;

/// <summary>The Drain and the Topology of a set against real servers, as an engine calls them.</summary>
public sealed class SentinelTopologyTests : IAsyncLifetime
{
    private static readonly Urn s_topology = new("urn:pulumi:dev::redis::redisinfra:index:Topology::cache");
    private static readonly Urn s_drain = new("urn:pulumi:dev::redis::redisinfra:index:Drain::cache");
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(400));
    private readonly Lines _engine = new();
    private readonly AgentlessSet _set = new();
    private readonly RedisInfraProvider _provider;

    public SentinelTopologyTests() => _provider = new RedisInfraProvider(_engine, new ProviderEnvironment(
        TimeProvider.System, ProviderEnvironment.OpenSharedAsync, CancellationToken.None)
    {
        PlanFile = new(Path.Combine(_set.Folder, "plan.json")),
    });

    public Task InitializeAsync() => _set.StartAsync(3, 3, _deadline.Token);

    public async Task DisposeAsync()
    {
        await _set.DisposeAsync();
        _deadline.Dispose();
    }

    [Fact]
    public async Task Create_ARunningSet_AppliesItsSettingsAndThenFindsItAsDeclared()
    {
        var created = await CreateAsync(_set.Inputs(2));
        var adopted = await CreateAsync(_set.Inputs(2));
        var read = await _provider.Read(
            new ReadRequest(s_topology, created.Id!, created.Outputs!.ToImmutableDictionary(), _set.Inputs(2)),
            _deadline.Token);

        Assert.StartsWith("Sentinel set \"cache\" corrected in ", _engine.Kept[0]);
        Assert.Equal("Sentinel set \"cache\" found as declared: master data-0, 2 replicas, 3 Sentinels that agree, "
            + "quorum 2", _engine.Kept[1]);
        Assert.Equal("cache", created.Id);
        Assert.Equal(new PropertyValue("data-0"), adopted.Outputs!["master"]);
        Assert.Equal(new PropertyValue("ok"), read.Outputs!["state"]);
        Assert.DoesNotContain(AgentlessSet.Password, string.Join('\n', _engine.Kept));
    }

    /// <summary>One of the first Sentinels goes, too. A master only leaves with its agent: see ScaleInTests.</summary>
    [Fact]
    public async Task Update_ThreeToFiveToThree_LosesNoWriteAndLeavesNothingStale()
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(_deadline.Token);
        var small = _set.Inputs(2);
        await CreateAsync(small);
        var writing = new SetWriter(_set).RunAsync(stop.Token);

        await _set.StartAsync(2, 2, _deadline.Token);
        var big = _set.Inputs(3);
        await UpdateAsync(s_drain, small, big);
        await UpdateAsync(s_topology, small, big);
        var grown = await _set.LookAsync(_deadline.Token);
        var smaller = _set.Inputs(2, withoutServers: [3, 4], withoutSentinels: [0, 4]);
        await UpdateAsync(s_drain, big, smaller, preview: true);
        await UpdateAsync(s_drain, big, smaller);
        foreach (var gone in (int[])[3, 4])
            _set.Servers[gone].Kill();
        foreach (var gone in (int[])[0, 4])
            _set.Sentinels[gone].Kill();
        // In a pod, the agent of each Sentinel does this.
        foreach (var staying in (int[])[1, 2, 3])
            await _set.AskSentinelAsync(staying, _deadline.Token, "RESET", AgentlessSet.Name);
        await UpdateAsync(s_topology, big, smaller);
        await stop.CancelAsync();
        var (acknowledged, failed, slowest) = await writing;

        Assert.Null(failed);
        Assert.True(acknowledged > 0, "nothing was written");
        Assert.Equal((5, 5), (grown.Answering.Count(), grown.Watching.Count()));
        Assert.All(grown.Watching,
            one => Assert.Equal((3, 4, 4), (one.Quorum, one.Sentinels.Length, one.Replicas.Length)));
        Assert.Contains(_engine.Kept, line => line.Contains("learn that data-3, data-4 must not be promoted"));
        var now = await _set.LookAsync(_deadline.Token);
        Assert.Equal((3, 3), (now.Answering.Count(), now.Watching.Count()));
        Assert.All(now.Watching,
            one => Assert.Equal((2, 2, 2), (one.Quorum, one.Sentinels.Length, one.Replicas.Length)));
        var kept = await _set.Nodes.AskServerAsync(now.Master!.Endpoint, _deadline.Token, "DBSIZE");
        Assert.InRange(kept.Integer, acknowledged, acknowledged + 1); // the last one's reply may be lost
        TimeLimitException.ThrowIfOver(TimeSpan.FromSeconds(20), slowest, "a write");
    }

    /// <summary>A pod that went without a drain is forgotten all the same.</summary>
    [Fact]
    public async Task Update_TheMasterDied_AFailoverIsWaitedForAndItIsForgotten()
    {
        await _set.StartAsync(1, 0, _deadline.Token);
        var before = _set.Inputs(2);
        await CreateAsync(before);
        _set.Servers[0].Kill();

        await UpdateAsync(s_topology, before, _set.Inputs(2, withoutServers: [0]));

        var now = await _set.LookAsync(_deadline.Token);
        Assert.All(now.Watching, one => Assert.Equal((2, 2), (one.Sentinels.Length, one.Replicas.Length)));
        Assert.Contains("corrected in", _engine.Kept[^1]);
    }

    [Fact]
    public async Task Diff_ASettingOfASentinelWasChanged_UpdateRevertsIt()
    {
        var inputs = _set.Inputs(2);
        await CreateAsync(inputs);
        var before = await DiffersAsync(inputs);
        await _set.AskSentinelAsync(1, _deadline.Token, "SET", AgentlessSet.Name, "quorum", "1");

        var after = await DiffersAsync(inputs);
        await UpdateAsync(s_topology, inputs, inputs, preview: true);
        await UpdateAsync(s_topology, inputs, inputs);

        Assert.Equal((false, true), (before, after));
        Assert.Contains("sentinel-1: quorum 1 -> 2", _engine.Kept[^2]);
        Assert.False(await DiffersAsync(inputs));
    }

    [Fact]
    public async Task Create_WhatMustNotBeTouched_IsRefusedAndNotTouched()
    {
        await _set.AskAsync(_set.Servers[0], _deadline.Token, "SET", "key", "0");
        await CreateAsync(_set.Inputs(2));
        var undeclared = await RefusedAsync(_set.Inputs(2, withoutServers: [2]));
        var password = await RefusedAsync(
            _set.Inputs(2).SetItem("password", new PropertyValue("not-the-password").WithSecret(true)));
        await _set.StartServerAsync(role: [], _deadline.Token);
        await _set.AskAsync(_set.Servers[3], _deadline.Token, "SET", "key", "3");
        var two = await RefusedAsync(_set.Inputs(2));
        await _set.AskSentinelAsync(1, _deadline.Token, "REMOVE", AgentlessSet.Name);
        await _set.AskSentinelAsync(
            1, _deadline.Token, "MONITOR", AgentlessSet.Name, "127.0.0.1", $"{_set.Servers[3].Port}", "2");
        var foreign = await RefusedAsync(_set.Inputs(2, withoutServers: [3]));

        Assert.Contains("RI3013 Sentinel set \"cache\": ", two);
        Assert.Contains("RI3002 server ", password);
        Assert.DoesNotContain("not-the-password", password);
        Assert.Contains("RI3532 sentinel ", foreign);
        Assert.Contains("RI3536 server ", undeclared);
        Assert.Equal(("0", "3"), (await GetKeyAsync(server: 1), await GetKeyAsync(server: 3)));
    }

    private async Task<string> GetKeyAsync(int server) =>
        (await _set.Nodes.AskServerAsync(AgentlessSet.At(_set.Servers[server]), _deadline.Token, "GET", "key")).Text;

    private async Task<string> RefusedAsync(ImmutableDictionary<string, PropertyValue> inputs)
    {
        await CreateAsync(inputs, preview: true); // only warns
        return (await Assert.ThrowsAnyAsync<Exception>(() => CreateAsync(inputs))).Message;
    }

    private Task<CreateResponse> CreateAsync(
        ImmutableDictionary<string, PropertyValue> inputs, bool preview = false) => _provider.Create(
        new CreateRequest(s_topology, inputs, TimeSpan.Zero, preview), _deadline.Token);

    private Task<UpdateResponse> UpdateAsync(Urn urn, ImmutableDictionary<string, PropertyValue> old,
        ImmutableDictionary<string, PropertyValue> desired, bool preview = false) => _provider.Update(
        new UpdateRequest(urn, "cache", old, desired, TimeSpan.Zero, [], preview, old), _deadline.Token);

    private async Task<bool> DiffersAsync(ImmutableDictionary<string, PropertyValue> inputs) =>
        (await _provider.Diff(
            new DiffRequest(s_topology, "cache", inputs, inputs, [], inputs), _deadline.Token)).Changes is true;

    private sealed class Lines : IEngine
    {
        public List<string> Kept { get; } = [];

        public Task LogAsync(LogRequest message)
        {
            lock (Kept)
            {
                if (!message.Ephemeral)
                    Kept.Add(message.Message);
            }

            return Task.CompletedTask;
        }

        public Task RequirePulumiVersionAsync(string pulumiVersionRange) => Task.CompletedTask;
    }
}
