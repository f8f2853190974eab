using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using Redis.Tests.Harness;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Provider;
using RedisInfra.Provider.Shared;

namespace Redis.Tests.Cluster;

/// <summary>A cluster's Topology against real servers, as an engine calls it.</summary>
public sealed class ProviderTests : IAsyncLifetime
{
    private const string Password = "a-long-password";
    private static readonly Urn s_urn = new("urn:pulumi:dev::redis::redisinfra:index:Topology::cache-topology");
    private readonly CancellationTokenSource _engineGone = new();
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(240));
    private readonly Lines _engine = new();
    private RedisServers _servers = null!;
    private RedisInfraProvider _provider = null!;

    public async Task InitializeAsync()
    {
        _servers = await RedisServers.StartAsync(3, 1, "--requirepass", Password, "--masterauth", Password);
        _provider = new RedisInfraProvider(_engine, new ProviderEnvironment(
            TimeProvider.System, ProviderEnvironment.OpenSharedAsync, _engineGone.Token));
    }

    public async Task DisposeAsync()
    {
        await _servers.DisposeAsync();
        _engineGone.Dispose();
        _deadline.Dispose();
    }

    [Fact]
    public async Task CreateReadUpdateDelete_TheWholeLife()
    {
        var preview = await CreateAsync(preview: true);
        var created = await CreateAsync(preview: false);
        var read = await ReadAsync(created);
        var updated = await UpdateAsync(created, Inputs());
        await _provider.Delete(
            new DeleteRequest(s_urn, "cache", Outputs(created), TimeSpan.Zero, Inputs()), _deadline.Token);

        Assert.StartsWith("will form 3 masters and 3 replicas: slots 0-5460 on cache-0-0", _engine.Kept[0]);
        Assert.Contains("formed in", _engine.Kept[1]);
        Assert.Contains("a client wrote and read on 3 shards", _engine.Kept[1]);
        Assert.Contains("masters and 3 replicas found; all agree", _engine.Kept[2]);
        Assert.True(preview.Outputs!["nodes"].IsComputed);
        Assert.Equal("cache", created.Id);
        Assert.Equal((3, 3), (CountOf(created.Outputs!, "master"), CountOf(created.Outputs!, "replica")));
        Assert.Equal(new PropertyValue("ok"), created.Outputs!["state"]);
        Assert.Equal(new PropertyValue(false), created.Outputs["adopted"]);
        Assert.Equal(new PropertyValue(false), updated.Outputs!["adopted"]);
        Assert.Equal("cache", read.Id);
        Assert.Equal(created.Outputs["nodes"], read.Outputs!["nodes"]);
        // Deleting never touches Redis.
        Assert.Equal("cache", (await ReadAsync(created)).Id);
    }

    [Fact]
    public async Task Diff_AMemberLostItsDisk_PreviewSaysWhereItJoinsAndUpdateDoesIt()
    {
        var created = await CreateAsync(preview: false);
        Assert.False(await DiffersAsync(created));
        var lost = _servers.Members.Single(member => member is { Shard: 1, Index: 1 });
        await _servers.Of(lost).LoseDiskAsync(_deadline.Token);

        Assert.True(await DiffersAsync(created));
        await UpdateAsync(created, Inputs(), preview: true);
        var updated = await UpdateAsync(created, Inputs());

        Assert.StartsWith("cache-1-1 is empty and joins as a replica of cache-1-0", _engine.Kept[1]);
        Assert.Equal(3, CountOf(updated.Outputs!, "replica"));
        Assert.False(await DiffersAsync(created));
    }

    [Fact]
    public async Task Diff_AMemberIsDown_IsAChangeAndAWarning()
    {
        var created = await CreateAsync(preview: false);
        _servers.Of(_servers.Members.Single(member => member is { Shard: 1, Index: 1 })).Kill();

        Assert.True(await DiffersAsync(created));

        Assert.Matches("^RI4690 .* the state of cache-1-1: ", _engine.Kept[1]);
    }

    [Fact]
    public async Task Create_TheEngineDies_StopsAndTheNextCreateFinishes()
    {
        _engine.OnProgress = line =>
        {
            if (line.Contains("Replicate"))
                _engineGone.Cancel();
        };
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => CreateAsync(preview: false));
        var next = new RedisInfraProvider(_engine, new ProviderEnvironment(
            TimeProvider.System, ProviderEnvironment.OpenSharedAsync, CancellationToken.None));

        var created = await next.Create(
            new CreateRequest(s_urn, Inputs(), TimeSpan.Zero, preview: false), _deadline.Token);

        Assert.Equal(new PropertyValue("ok"), created.Outputs!["state"]);
    }

    [Fact]
    public async Task Read_ServersAreThereButNoCluster_Gone()
    {
        var read = await _provider.Read(
            new ReadRequest(s_urn, "cache", Inputs(), Inputs()), _deadline.Token);

        Assert.Equal("", read.Id);
    }

    [Fact]
    public async Task Create_WrongPassword_RefusedAndPreviewOnlyWarns()
    {
        var inputs = Inputs().SetItem("password", new PropertyValue("not-the-password").WithSecret(true));

        await _provider.Create(new CreateRequest(s_urn, inputs, TimeSpan.Zero, preview: true), _deadline.Token);
        var refused = await Assert.ThrowsAnyAsync<Exception>(
            () => _provider.Create(new CreateRequest(s_urn, inputs, TimeSpan.Zero, preview: false), _deadline.Token));

        Assert.Contains("RI3002", Assert.Single(_engine.Kept));
        Assert.Contains("RI3002", refused.Message);
        Assert.DoesNotContain("not-the-password", refused + _engine.Kept[0]);
    }

    private Task<CreateResponse> CreateAsync(bool preview) =>
        _provider.Create(new CreateRequest(s_urn, Inputs(), TimeSpan.Zero, preview), _deadline.Token);

    private Task<ReadResponse> ReadAsync(CreateResponse created) =>
        _provider.Read(new ReadRequest(s_urn, created.Id!, Outputs(created), Inputs()), _deadline.Token);

    private Task<UpdateResponse> UpdateAsync(
        CreateResponse created, ImmutableDictionary<string, PropertyValue> inputs, bool preview = false) =>
        _provider.Update(new UpdateRequest(
            s_urn, created.Id!, Outputs(created), inputs, TimeSpan.Zero, [], preview, Inputs()), _deadline.Token);

    /// <summary>What an engine does in every preview and every update, whether inputs have changed or not.</summary>
    private async Task<bool> DiffersAsync(CreateResponse created) => (await _provider.Diff(new DiffRequest(
        s_urn, created.Id!, Outputs(created), Inputs(), [], Inputs()), _deadline.Token)).Changes is true;

    private ImmutableDictionary<string, PropertyValue> Inputs() =>
        TopologyBag.Create(new ClusterSpec("cache", [.. _servers.Members]) { NodeTimeoutMs = 15000 }, Password);

    private static ImmutableDictionary<string, PropertyValue> Outputs(CreateResponse created) =>
        created.Outputs!.ToImmutableDictionary();

    private static int CountOf(IDictionary<string, PropertyValue> outputs, string role)
    {
        Assert.True(outputs["nodes"].TryGetArray(out var nodes));
        return nodes.Count(node => node.TryGetMap(out var map) && map["role"].Equals(new PropertyValue(role)));
    }

    private sealed class Lines : IEngine
    {
        public List<string> Kept { get; } = [];

        public Action<string> OnProgress { get; set; } = _ => { };

        public Task LogAsync(LogRequest message)
        {
            if (message.Ephemeral)
                OnProgress(message.Message);
            else
                Kept.Add(message.Message);
            return Task.CompletedTask;
        }

        public Task RequirePulumiVersionAsync(string pulumiVersionRange) => Task.CompletedTask;
    }
}
