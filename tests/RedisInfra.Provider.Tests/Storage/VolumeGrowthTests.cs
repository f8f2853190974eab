using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Storage;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Storage;

/// <summary>PVCs grow, and any obstacle is reported before the first attempt.</summary>
public sealed class VolumeGrowthTests
{
    private static readonly Urn s_urn = new("urn:pulumi:dev::redis::redisinfra:index:Volumes::orders-0");
    private static readonly ImmutableDictionary<string, PropertyValue> s_none =
        ImmutableDictionary<string, PropertyValue>.Empty;

    private readonly FakeEngine _engine = new();
    private readonly FakeKubernetes _cluster = new();
    private readonly RedisInfraProvider _provider;

    /// <summary>The changes of PVCs and StatefulSets, in order.</summary>
    private readonly List<string> _done = [];

    /// <summary>How often the PVCs are listed until their volumes have the requested size.</summary>
    private int _looksUntilGrown;

    public VolumeGrowthTests()
    {
        _cluster.AddDefaultStorageClass("lab");
        _cluster.Add("StorageClass", "fixed");
        _cluster.Add(Kinds.StatefulSet, "orders-0");
        _cluster.Requested = OnRequest;
        _provider = _cluster.Provider(_engine);
    }

    [Fact]
    public async Task Update_LargerSize_GrowsThePvcsThenLetsTheSetGo()
    {
        Stands("1Gi");
        _looksUntilGrown = 3;

        Assert.Empty(await CheckAsync(Inputs("1Gi"), Inputs("2Gi")));
        Assert.Equal(
            ["data-orders-0-0, data-orders-0-1: grow from 1Gi to 2Gi while their pods run [effect: data]",
                "StatefulSet prod/orders-0 is replaced while its pods keep running: its PVC template can't change"],
            _engine.Lines.Select(line => line.Message));
        Assert.Empty(_done);
        await UpdateAsync(Inputs("1Gi"), Inputs("2Gi"));

        Assert.Equal(["data-orders-0-0 2Gi", "data-orders-0-1 2Gi", "let go orders-0"], _done);
        Assert.All(_cluster.OfKind(Kinds.Pvc), pvc => Assert.Equal("2Gi", CapacityOf(pvc)));
    }

    [Fact]
    public async Task Update_Preview_TouchesNothing()
    {
        Stands("1Gi");

        await _provider.Update(Request(Inputs("1Gi"), Inputs("2Gi"), preview: true), CancellationToken.None);

        Assert.Empty(_done);
    }

    /// <summary>As a kill leaves it: one PVC has grown, one is asked, the set is gone.</summary>
    [Fact]
    public async Task Update_AfterAKill_GoesOn()
    {
        _cluster.AddPvc("data-orders-0-0", "2Gi", "lab");
        AddGrowingPvc("data-orders-0-1");
        _looksUntilGrown = 2;

        await UpdateAsync(Inputs("1Gi"), Inputs("2Gi"));

        Assert.Equal(["let go orders-0"], _done);
        Assert.Equal("2Gi", CapacityOf(_cluster.Find(Kinds.Pvc, "data-orders-0-1")!));
    }

    /// <summary>The template's text changes, so Kubernetes would replace the set with its pods.</summary>
    [Fact]
    public async Task Update_TheDefaultClassIsNamed_OnlyLetsTheSetGo()
    {
        Stands("1Gi");

        Assert.Empty(await CheckAsync(Inputs("1Gi"), Inputs("1Gi", "lab")));
        await UpdateAsync(Inputs("1Gi"), Inputs("1Gi", "lab"));

        Assert.Equal(["let go orders-0"], _done);
    }

    [Fact]
    public async Task Update_PvcOfNoSet_GrowsAlone()
    {
        _cluster.AddPvc("cache-data", "1Gi", "lab");

        await UpdateAsync(Inputs("1Gi", name: "cache-data", pods: []), Inputs("2Gi", name: "cache-data", pods: []));

        Assert.Equal(["cache-data 2Gi"], _done);
    }

    [Fact]
    public async Task Check_SmallerSize_RefusedEvenWhenNobodyAnswers()
    {
        Stands("2Gi");
        var refused = Assert.Single(await CheckAsync(Inputs("2Gi"), Inputs("1Gi")));
        Assert.Matches("^RI4607 volumes of \"orders-0\": .* \"data\" .* 2Gi to 1Gi.* Leave it at 2Gi", refused);
        await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync(Inputs("2Gi"), Inputs("1Gi")));

        _cluster.Requested = _ => throw new IOException("nobody answers");
        Assert.StartsWith("RI4607", Assert.Single(await CheckAsync(Inputs("2Gi"), Inputs("1Gi"))));
        Assert.Empty(_done);
    }

    [Theory]
    [InlineData("fixed", "\"fixed\"")]
    [InlineData(null, "the default one")]
    public async Task Check_OtherClass_Refused(string? desired, string words)
    {
        var old = desired is null ? "fixed" : null;
        var has = old ?? "lab";
        foreach (var pod in s_pods)
            _cluster.AddPvc($"data-{pod}", "1Gi", has);

        var refused = Assert.Single(await CheckAsync(Inputs("1Gi", old), Inputs("1Gi", desired)));

        Assert.StartsWith("RI4607", refused);
        Assert.Contains($"to {words}. data-orders-0-0 is of class \"{has}\"", refused);
    }

    [Theory]
    [InlineData("fixed", "Storage class \"fixed\" doesn't have allowVolumeExpansion: true")]
    [InlineData("gone", "Storage class \"gone\" doesn't have allowVolumeExpansion: true")]
    [InlineData("", "Volumes without a storage class can't grow")]
    public async Task Check_ClassThatCantExpand_Refused(string storageClass, string why)
    {
        foreach (var pod in s_pods)
            _cluster.AddPvc($"data-{pod}", "1Gi", storageClass);

        var refused = Assert.Single(
            await CheckAsync(Inputs("1Gi", storageClass), Inputs("2Gi", storageClass)));

        Assert.StartsWith(
            "RI4607 volumes of \"orders-0\": data-orders-0-0, data-orders-0-1 can't grow to 2Gi. " + why, refused);
        await Assert.ThrowsAsync<DiagnosticException>(
            () => UpdateAsync(Inputs("1Gi", storageClass), Inputs("2Gi", storageClass)));
        Assert.Empty(_done);
    }

    [Fact]
    public async Task Check_MissingPermissions_RefusedOnlyWhenSomethingIsToGrow()
    {
        Stands("1Gi");
        _cluster.Forbidden = [$"patch {Kinds.Pvc}"];

        Assert.Matches(
            "^RI4007 .* may not patch persistentvolumeclaims",
            Assert.Single(await CheckAsync(Inputs("1Gi"), Inputs("2Gi"))));
        Assert.Empty(await CheckAsync(s_none, Inputs("1Gi")));
        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync(Inputs("1Gi"), Inputs("2Gi")));
        Assert.StartsWith("RI4614", refused.Message);
        Assert.Contains("cannot patch resource", refused.Message);
        Assert.Empty(_done);
    }

    [Fact]
    public async Task Update_VolumeThatDoesntGrow_RefusedWithWhatThePvcSays()
    {
        Stands("1Gi");
        _looksUntilGrown = int.MaxValue;
        AddGrowingPvc("data-orders-0-1")["status"]!["conditions"] =
            JsonNode.Parse("""[{ "type": "Resizing", "status": "True", "message": "the driver is busy" }]""");

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => _provider.Update(
            Request(Inputs("1Gi"), Inputs("2Gi"), preview: false, TimeSpan.FromMilliseconds(1)),
            CancellationToken.None));

        Assert.StartsWith("RI4650", refused.Message);
        Assert.Contains("data-orders-0-1 has 1Gi (Resizing the driver is busy)", refused.Message);
        Assert.DoesNotContain("let go orders-0", _done);
    }

    /// <summary>A deployment adopts the PVCs that an earlier one left.</summary>
    [Fact]
    public async Task Create_PvcsThatWereKept_Grow()
    {
        _cluster.AddPvc("data-orders-0-0", "1Gi", "lab");

        Assert.Empty(await CheckAsync(s_none, Inputs("2Gi")));
        await CreateAsync(Inputs("2Gi"));

        Assert.Equal(["data-orders-0-0 2Gi"], _done);
    }

    /// <summary>A pod that comes back to a PVC from before its shard grew.</summary>
    [Fact]
    public async Task Update_PodOnAKeptSmallerPvc_GrowsItsPvc()
    {
        Stands("2Gi");
        _cluster.AddPvc("data-orders-0-2", "1Gi", "lab");

        await UpdateAsync(Inputs("2Gi"), Inputs("2Gi", pods: [.. s_pods, "orders-0-2"]));

        Assert.Equal(["data-orders-0-2 2Gi"], _done);
    }

    [Fact]
    public async Task Check_PvcWithoutAVolume_IsReportedAndLeft()
    {
        Stands("1Gi");
        _cluster.AddPvc("data-orders-0-1", "1Gi", "lab").Remove("status");

        Assert.Empty(await CheckAsync(Inputs("1Gi"), Inputs("2Gi")));
        Assert.Contains(_engine.Lines, line => line.Message.StartsWith("data-orders-0-1: no volume yet"));
        await UpdateAsync(Inputs("1Gi"), Inputs("2Gi"));

        Assert.Equal(["data-orders-0-0 2Gi", "let go orders-0"], _done);
    }

    /// <summary>As a first run leaves it that was killed before its pods had a place.</summary>
    [Fact]
    public async Task Check_PvcWithoutAVolumeThatAsksForEnough_IsAccepted()
    {
        _cluster.AddPvc("data-orders-0-0", "1Gi", "lab").Remove("status");

        Assert.Empty(await CheckAsync(s_none, Inputs("1Gi")));
        await CreateAsync(Inputs("1Gi"));

        Assert.Empty(_engine.Lines);
    }

    [Fact]
    public async Task Check_NobodyAnswers_IsToldAndRefusesNothing()
    {
        _cluster.Requested = _ => throw new IOException("nobody answers");

        Assert.Empty(await CheckAsync(Inputs("1Gi"), Inputs("2Gi")));

        Assert.Single(_engine.Unchecked);
        await Assert.ThrowsAsync<IOException>(() => UpdateAsync(Inputs("1Gi"), Inputs("2Gi")));
    }

    [Fact]
    public async Task Act_NoPermissionToListPvcs_MattersOnlyWhenASizeChanges()
    {
        _cluster.Forbidden = [Kinds.Pvc];

        Assert.Empty(await CheckAsync(s_none, Inputs("1Gi")));
        await CreateAsync(Inputs("1Gi"));
        await UpdateAsync(Inputs("1Gi", pods: ["orders-0-0"]), Inputs("1Gi"));
        Assert.All(_engine.Lines, line => Assert.StartsWith("RI4606", line.Message));

        await Assert.ThrowsAsync<KubeException>(() => UpdateAsync(Inputs("1Gi"), Inputs("2Gi")));
        Assert.Empty(_done);
    }

    [Fact]
    public async Task Check_NothingNew_AsksNobody()
    {
        _cluster.Requested = _ => throw new IOException("nobody answers");

        Assert.Empty(await CheckAsync(Inputs("1Gi"), Inputs("1Gi")));

        Assert.Empty(_engine.Lines);
    }

    private static readonly string[] s_pods = ["orders-0-0", "orders-0-1"];

    private void Stands(string size)
    {
        foreach (var pod in s_pods)
            _cluster.AddPvc($"data-{pod}", size, "lab");
    }

    private JsonObject AddGrowingPvc(string name)
    {
        var pvc = _cluster.AddPvc(name, "2Gi", "lab");
        pvc["status"]!["capacity"]!["storage"] = "1Gi";
        return pvc;
    }

    private void OnRequest(FakeKubernetes.Request request)
    {
        if (request is { Verb: "patch", Kind: Kinds.Pvc, Body: JsonObject patch })
            _done.Add($"{request.Name} {RequestedBy(patch)}");
        if (request.Verb == "delete")
        {
            Assert.Equal(new DeleteOptions { PropagationPolicy = "Orphan" }, request.Body);
            _done.Add($"let go {request.Name}");
        }

        if (request is { Verb: "list", Kind: Kinds.Pvc } && _looksUntilGrown-- <= 0)
        {
            foreach (var bound in _cluster.OfKind(Kinds.Pvc).Where(pvc => pvc.ContainsKey("status")))
                bound["status"]!["capacity"]!["storage"] = RequestedBy(bound);
        }
    }

    private static string RequestedBy(JsonObject pvc) => $"{pvc["spec"]!["resources"]!["requests"]!["storage"]}";

    private static string CapacityOf(JsonObject pvc) => $"{pvc["status"]!["capacity"]!["storage"]}";

    private static ImmutableDictionary<string, PropertyValue> Inputs(
        string size, string? storageClass = null, string name = "data", string[]? pods = null) => Bags.Declare(
        new VolumesSpec("orders-0", [.. pods ?? s_pods], [new(name, size, storageClass)])
        {
            Labels = pods is [] ? new Dictionary<string, string>() : null,
        });

    private async Task<IEnumerable<string>> CheckAsync(
        ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> desired)
    {
        var response = await _provider.Check(new CheckRequest(s_urn, old, desired, []), CancellationToken.None);
        return (response.Failures ?? []).Select(failure => failure.Reason);
    }

    private Task CreateAsync(ImmutableDictionary<string, PropertyValue> inputs) => _provider.Create(
        new CreateRequest(s_urn, inputs, TimeSpan.Zero, false), CancellationToken.None);

    private Task UpdateAsync(
        ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> desired) =>
        _provider.Update(Request(old, desired, preview: false), CancellationToken.None);

    private static UpdateRequest Request(
        ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> desired,
        bool preview,
        TimeSpan timeout = default) => new(s_urn, "prod/orders-0", old, desired, timeout, [], preview, old);
}
