using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Cluster;

public sealed class ClusterTopologyTests
{
    private static readonly Urn s_urn = TopologyBags.Topology;
    private readonly FakeEngine _engine = new();
    private readonly FakeKubernetes _cluster = new();
    private readonly RedisInfraProvider _provider;

    public ClusterTopologyTests() => _provider = _cluster.Provider(_engine);

    [Fact]
    public async Task Check_Valid_NoFailures() => Assert.Empty(await CheckAsync(Inputs()));

    [Fact]
    public async Task Check_NothingKnownYet_NoFailures() => Assert.Empty(await CheckAsync(Inputs()
        .SetItem("spec", PropertyValue.Computed).SetItem("password", PropertyValue.Computed.WithSecret(true))
        .SetItem("kubernetes", PropertyValue.Computed).SetItem("workloads", Bags.List(PropertyValue.Computed))));

    [Fact]
    public async Task Check_MalformedRecord_IsOneError()
    {
        var failures = await CheckAsync(Inputs().SetItem("spec", Bags.Map(("members", new PropertyValue("all")))));

        Assert.Equal("RI3103", Assert.Single(failures).Trim());
    }

    [Fact]
    public async Task Read_OnlyAnId_RefusesTheImport()
    {
        var refusal = await Assert.ThrowsAsync<DiagnosticException>(
            () => _provider.Read(new ReadRequest(s_urn, "prod/cache", [], []), default));

        Assert.True(Assert.Single(refusal.Diagnostics).Is(ProviderErrors.CannotImport));
    }

    [Fact]
    public async Task Diff_Same_NoInputDiffersWhateverIsSecret() =>
        Assert.Empty((await DiffAsync(Inputs(), Inputs()
            .SetItem("password", new PropertyValue("a-long-password")))).Diffs!);

    [Fact]
    public async Task Diff_NewPasswordOrWorkload_AnUpdate()
    {
        var changed = Inputs().SetItem("password", new PropertyValue("another-password"))
            .SetItem("workloads", Bags.List(PropertyValue.Computed));

        var diff = await DiffAsync(Inputs(), changed);

        Assert.True(diff.Changes);
        Assert.Empty(diff.Replaces!);
        Assert.Equal(["password", "workloads"], diff.Diffs);
    }

    [Fact]
    public async Task Diff_AnotherNameOrNamespace_AReplacement()
    {
        var old = Inputs().SetItem("kubernetes", Bags.Kubernetes("prod"));
        var changed = TopologyBags.Create(TopologyBags.Cluster() with { Name = "other" })
            .SetItem("kubernetes", Bags.Kubernetes("test"));

        Assert.Equal(["spec", "kubernetes"], (await DiffAsync(old, changed)).Replaces);
        Assert.Empty((await DiffAsync(
            old, old.SetItem("kubernetes", Bags.Kubernetes("prod", "delete")))).Replaces!);
    }

    [Fact]
    public async Task Create_PreviewBeforeAnythingExists_SaysWhatWillBeFormed()
    {
        var inputs = Inputs();

        var created = await _provider.Create(new CreateRequest(s_urn, inputs, TimeSpan.Zero, preview: true), default);

        var line = Assert.Single(_engine.Lines);
        Assert.Equal((LogSeverity.Info, s_urn), (line.Severity, line.Urn));
        Assert.Equal("unknown until deployed; when the members are new, will form 3 masters and 3 replicas: "
            + "slots 0-5460 on cache-0-0, slots 5461-10921 on cache-1-0, slots 10922-16383 on cache-2-0 [effect: data]",
            line.Message);
        Assert.Equal("prod/cache", created.Id);
        Assert.True(created.Outputs!["nodes"].IsComputed && created.Outputs["adopted"].IsComputed);
        Assert.Equal(new PropertyValue("ok"), created.Outputs["state"]);
        Assert.True(created.Outputs["password"].IsSecret);
    }

    [Fact]
    public async Task Create_PreviewWithAnUnknownPassword_ReportsNoEffect()
    {
        var inputs = Inputs().SetItem("password", PropertyValue.Computed);

        var created = await _provider.Create(new CreateRequest(s_urn, inputs, TimeSpan.Zero, preview: true), default);

        Assert.Empty(_engine.Lines);
        Assert.True(created.Outputs!["nodes"].IsComputed);
    }

    [Fact]
    public async Task Update_PreviewOfFewerReplicasWhileMembersAreUnreachable_SaysThatItCouldntCheck()
    {
        var old = Inputs();
        var inputs = Inputs(replicas: 0);

        await _provider.Update(
            new UpdateRequest(s_urn, "prod/cache", old, inputs, TimeSpan.Zero, [], preview: true, old), default);

        Assert.Contains(_engine.Lines, line => line.Message.StartsWith("RI4690 "));
    }

    [Fact]
    public async Task Create_MembersNeverAnswer_FailsInTimeAndSaysHowToGoOn()
    {
        var inputs = Inputs();

        var failed = await Assert.ThrowsAnyAsync<Exception>(() => _provider.Create(
            new CreateRequest(s_urn, inputs, TimeSpan.FromMilliseconds(300), preview: false), default));

        Assert.Contains("RI3254", failed.Message);
        Assert.Contains("pod cache-0-0 isn't there", failed.Message);
        Assert.Contains("continues", failed.Message);
        Assert.DoesNotContain("a-long-password", failed.ToString());
    }

    [Fact]
    public async Task Read_NoPodExists_Gone()
    {
        var read = await ReadAsync();

        Assert.Equal("", read.Id);
    }

    [Fact]
    public async Task Read_PodsExistButDontAnswer_IsntGone()
    {
        _cluster.AddPod("cache-0-0");

        var read = await ReadAsync();

        Assert.NotEqual("", read.Id);
    }

    [Fact]
    public async Task Configure_SupportsPreview() => Assert.True((await _provider.Configure(new ConfigureRequest(
        ImmutableDictionary<string, string>.Empty, ImmutableDictionary<string, PropertyValue>.Empty, true, true, true,
            true),
        default)).SupportsPreview);

    [Theory]
    [InlineData("127.0.0.1:4711", 4711)]
    [InlineData("4711", 4711)]
    public void EngineWatch_FindsTheEnginesAddress(string arg, int port) =>
        Assert.Equal(port, EngineWatcher.AddressIn(["--logtostderr", arg])!.Port);

    [Fact]
    public async Task EngineWatch_EngineGone_Cancels()
    {
        var listener = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Loopback, 0);
        listener.Start();
        var port = ((System.Net.IPEndPoint)listener.LocalEndpoint).Port;
        using var gone = new CancellationTokenSource();
        await using var watch = EngineWatcher.Start([$"127.0.0.1:{port}"], gone, TimeProvider.System);
        Assert.False(gone.IsCancellationRequested);

        listener.Stop();

        await Task.Delay(TimeSpan.FromSeconds(30), gone.Token).ContinueWith(_ => { }, TaskScheduler.Default);
        Assert.True(gone.IsCancellationRequested);
    }

    private static ImmutableDictionary<string, PropertyValue> Inputs(int replicas = 1) =>
        TopologyBags.Create(TopologyBags.Cluster(replicas: replicas) with { NodeTimeoutMs = 15000 });

    private Task<DiffResponse> DiffAsync(
        ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> declared) =>
        _provider.Diff(new DiffRequest(s_urn, "prod/cache", old, declared, [], old), CancellationToken.None);

    private async Task<List<string>> CheckAsync(ImmutableDictionary<string, PropertyValue> inputs)
    {
        var response = await _provider.Check(new CheckRequest(
            s_urn, ImmutableDictionary<string, PropertyValue>.Empty, inputs, []), default);
        return [.. response.Failures!.Select(failure => $"{failure.Property} {failure.Reason.Split(' ')[0]}")
            .Order(StringComparer.Ordinal)];
    }

    private Task<ReadResponse> ReadAsync() => _provider.Read(new ReadRequest(s_urn, "prod/cache",
        Inputs(), Inputs()), default);
}
