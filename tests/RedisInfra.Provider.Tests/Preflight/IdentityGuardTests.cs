using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Network;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.Provider.Tests.Preflight;

/// <summary>A resource is created in one cluster, and then the kubeconfig leads to another.</summary>
public sealed class IdentityGuardTests : IDisposable
{
    private const string Gone = "REDISINFRA_CLUSTER_GONE";
    private const string Moved = "REDISINFRA_CLUSTER_MOVED";
    private static readonly Urn s_ips = new("urn:pulumi:dev::shop::redisinfra:index:StableIps::cache-ips");
    private static readonly Urn s_preflight = new("urn:pulumi:dev::shop::redisinfra:index:Preflight::cache-preflight");
    private static readonly Urn s_same =
        new("urn:pulumi:dev::shop::redisinfra:index:ClusterIdentityCheck::cache-first");
    private readonly FakeCluster _own = new();
    private readonly FakeCluster _other = new();
    private readonly FakeEngine _engine = new();
    private readonly string _kubeconfig = Path.GetTempFileName();
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromMinutes(1));

    public IdentityGuardTests() => Select(_own);

    public static TheoryData<string> Operations { get; } = ["diff", "update", "read", "delete"];

    private Bag Ips =>
        Bags.Declare(new StableIpsSpec("cache-ips", [], [], new Dictionary<string, string>()), At(_kubeconfig));

    private Bag Preflight =>
        Bags.Declare(new PreflightSpec { Subject = "RedisCluster \"cache\"", Service = "cache" }, At(_kubeconfig));

    public void Dispose()
    {
        Environment.SetEnvironmentVariable(Gone, null);
        Environment.SetEnvironmentVariable(Moved, null);
        File.Delete(_kubeconfig);
        _own.Dispose();
        _other.Dispose();
        _deadline.Dispose();
    }

    [Theory]
    [MemberData(nameof(Operations))]
    public async Task Operation_AnotherCluster_RefusedBeforeAnyRequest(string operation)
    {
        var state = await CreateAsync(s_ips, Ips);
        Select(_other);

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => RunAsync(operation, state));

        Assert.Matches(
            $"^RI4010 namespace \"prod\": .* {_own.Identity}.*{_other.Server}.* {_other.Identity}.*was-replaced",
            refused.Message);
        Assert.Empty(_other.Requests);
    }

    [Theory]
    [MemberData(nameof(Operations))]
    public async Task Operation_TheNamespaceIsMissing_Refused(string operation)
    {
        var state = await CreateAsync(s_ips, Ips);
        _other.Uids.Clear();
        Select(_other);

        Assert.StartsWith("RI4010", await RefusalAsync(() => RunAsync(operation, state)));
    }

    [Theory]
    [InlineData("update")]
    [InlineData("read")]
    [InlineData("delete")]
    public async Task Operation_TheIdentityCantBeRead_Refused(string operation)
    {
        var state = await CreateAsync(s_ips, Ips);
        _own.Forbids = true;

        Assert.StartsWith("RI4011", await RefusalAsync(() => RunAsync(operation, state)));
    }

    [Theory]
    [MemberData(nameof(Operations))]
    public async Task Operation_TheSameClusterAtAnotherAddress_Runs(string operation)
    {
        var state = await CreateAsync(s_ips, Ips);
        _other.Identity = _own.Identity;
        Select(_other);

        await RunAsync(operation, state);
    }

    [Fact]
    public async Task Update_TheContextChangesMeanwhile_NothingReachesTheOtherCluster()
    {
        var state = await CreateAsync(s_ips, Ips);
        _own.Identified = () => Select(_other);

        Assert.StartsWith("RI4010", await RefusalAsync(() => RunAsync("update", state)));
        Assert.Empty(_other.Requests);
    }

    [Fact]
    public async Task Create_TheContextChangedAfterThePreflight_Refused()
    {
        var state = await CreateAsync(s_preflight, Preflight);
        var provider = Provider();
        await provider.Diff(new DiffRequest(s_preflight, "id", state, Preflight, [], Preflight), _deadline.Token);
        Select(_other);

        Assert.StartsWith("RI4010", await RefusalAsync(
            () => provider.Create(new CreateRequest(s_ips, Ips, TimeSpan.Zero, false), _deadline.Token)));
        Assert.Empty(_other.Requests);
    }

    /// <summary>A preview works without a cluster. In an update, nothing gets past the preflight.</summary>
    [Fact]
    public async Task Diff_APreflightThatCantBeChecked_WarnsAndHasToBeUpdated()
    {
        var state = await CreateAsync(s_preflight, Preflight);
        _own.Forbids = true;

        Assert.True((await DiffAsync(s_preflight, state, Preflight, Preflight)).Changes);

        Assert.Contains(_engine.Lines, line => line.Severity == LogSeverity.Warning && line.Message.Contains("RI4011"));
        await Provider().Update(Update(s_preflight, state, Preflight, preview: true), _deadline.Token);
        Assert.StartsWith("RI4011", await RefusalAsync(
            () => Provider().Update(Update(s_preflight, state, Preflight), _deadline.Token)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Diff_AnotherClusterIsDeclared_RefusedIfTheComponentExists(bool exists)
    {
        var state = await CreateAsync(s_preflight, Preflight);
        if (exists)
            _own.Uids["services/cache"] = "1";
        var corrected = Preflight.SetItem("kubernetes", At(_other.Kubeconfig));

        var diff = DiffAsync(s_preflight, state, Preflight, corrected);

        if (exists)
            Assert.StartsWith("RI4010", await RefusalAsync(() => diff));
        else
            Assert.Equal(["kubernetes"], (await diff).Replaces!);
    }

    [Fact]
    public async Task Operations_TheClusterIsDeclaredGone_ForgetItAndLeaveTheOtherAlone()
    {
        var state = await CreateAsync(s_ips, Ips);
        Select(_other);
        Environment.SetEnvironmentVariable(Gone, $"another, {_own.Identity}");

        Assert.Equal(["kubernetes"], (await DiffAsync(s_ips, state, Ips, Ips)).Replaces!);
        Assert.Equal("", (await ReadAsync(state)).Id);
        await RunAsync("delete", state);
        Assert.Empty(_other.Requests);
        _other.Forbids = true;
        await RunAsync("delete", state);
    }

    [Fact]
    public async Task Read_AClusterThatIsDeclaredGoneAnswers_KeepsTheResource()
    {
        var state = await CreateAsync(s_ips, Ips);
        Environment.SetEnvironmentVariable(Gone, _own.Identity);

        Assert.Equal("id", (await ReadAsync(state)).Id);
    }

    [Fact]
    public async Task Read_TheDeploymentIsDeclaredMoved_AcceptsOnlyThatClusterFromThenOn()
    {
        var state = await CreateAsync(s_ips, Ips);
        Select(_other);
        Environment.SetEnvironmentVariable(Moved, $"{_own.Identity}=a-third");
        Assert.StartsWith("RI4010", await RefusalAsync(() => ReadAsync(state)));
        Environment.SetEnvironmentVariable(Moved, $"{_own.Identity}={_other.Identity}");

        state = (await ReadAsync(state)).Outputs!.ToImmutableDictionary();

        Environment.SetEnvironmentVariable(Moved, null);
        await RunAsync("update", state);
        Select(_own);
        Assert.StartsWith("RI4010", await RefusalAsync(() => RunAsync("update", state)));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("of-another-stack")]
    public async Task Create_TheMarkOfTheKubernetesProviderIsElsewhere_Refused(string? uidHere)
    {
        if (uidHere is not null)
            _own.Uids["configmaps/cache-mark"] = uidHere;
        var spec = new ClusterIdentityCheckSpec("cache", "cache-mark", "made");
        var inputs = Bags.Declare(spec, At(_kubeconfig));

        Assert.StartsWith("RI4012", await RefusalAsync(() => CreateAsync(s_same, inputs)));

        _own.Uids["configmaps/cache-mark"] = "made";
        await CreateAsync(s_same, inputs);
    }

    private static PropertyValue At(string kubeconfig) =>
        Bags.Map(("namespace", new PropertyValue("prod")), ("kubeconfig", new PropertyValue(kubeconfig)));

    private static async Task<string> RefusalAsync(Func<Task> act) =>
        (await Assert.ThrowsAnyAsync<DiagnosticException>(act)).Message;

    private static UpdateRequest Update(Urn urn, Bag state, Bag inputs, bool preview = false) =>
        new(urn, "id", state, inputs, TimeSpan.Zero, [], preview, inputs);

    private void Select(FakeCluster cluster) => File.WriteAllText(_kubeconfig, cluster.Kubeconfig);

    /// <summary>Each run of an engine starts its own.</summary>
    private RedisInfraProvider Provider() => new(_engine, ProviderEnvironment.System(default));

    private async Task<Bag> CreateAsync(Urn urn, Bag inputs) =>
        (await Provider().Create(new CreateRequest(urn, inputs, TimeSpan.Zero, false), _deadline.Token))
            .Outputs!.ToImmutableDictionary();

    private Task<DiffResponse> DiffAsync(Urn urn, Bag state, Bag old, Bag inputs) =>
        Provider().Diff(new DiffRequest(urn, "id", state, inputs, [], old), _deadline.Token);

    private Task<ReadResponse> ReadAsync(Bag state) =>
        Provider().Read(new ReadRequest(s_ips, "id", state, Ips), _deadline.Token);

    private Task RunAsync(string operation, Bag state) => operation switch
    {
        "diff" => DiffAsync(s_ips, state, Ips, Ips),
        "update" => Provider().Update(Update(s_ips, state, Ips), _deadline.Token),
        "read" => ReadAsync(state),
        _ => Provider().Delete(new DeleteRequest(s_ips, "id", state, TimeSpan.Zero, Ips), _deadline.Token),
    };
}
