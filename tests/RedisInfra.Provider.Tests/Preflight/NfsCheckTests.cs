using System.Collections.Immutable;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Storage;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Storage;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Preflight;

public sealed class NfsCheckTests
{
    private const string Template = """
        { "metadata": { "labels": { "app.kubernetes.io/instance": "cache-nfs-check" } },
          "spec": { "containers": [{ "name": "nfs-check", "args": ["nfs-check"], "volumeMounts": [] }] } }
        """;

    private static readonly Urn s_urn = new("urn:pulumi:dev::redis::redisinfra:index:NfsCheck::cache-nfs-check");

    private readonly FakeEngine _engine = new();
    private readonly FakeKubernetes _cluster = new();

    /// <summary>For each test pod, the paths of the PersistentVolumes that existed while it ran.</summary>
    private readonly List<string[]> _mounted = [];
    private ExportFindings _findings = new([], 0, []);
    private bool _mountsFail;
    private ImmutableDictionary<string, PropertyValue> _state = ImmutableDictionary<string, PropertyValue>.Empty;

    public NfsCheckTests() => _cluster.WhyNotReady = RunPod;

    [Fact]
    public async Task Up_SharedExport_IsMountedOnce_AndAgainOnlyWithOtherOptions()
    {
        await UpAsync(Export(members: 3));
        await UpAsync(Export(members: 108));
        Assert.Equal(["/export"], Assert.Single(_mounted));

        await UpAsync(Export(members: 108) with { MountOptions = ["nfsvers=4.1"] });

        Assert.Equal(2, _mounted.Count);
        Assert.Empty(_cluster.Objects);
    }

    [Fact]
    public async Task Up_ExportPerMember_MountsOnlyNewFolders_InFewPods()
    {
        await UpAsync(Export(members: 108) with { IsPerMember = true });
        await UpAsync(Export(members: 109) with { IsPerMember = true });

        Assert.Equal([64, 44, 1], _mounted.Select(paths => paths.Length));
        Assert.Equal(["/export/cache-108"], _mounted[2]);
    }

    [Fact]
    public async Task Preview_NewExport_CreatesNothing()
    {
        await UpAsync(Export(members: 1), preview: true);

        Assert.Empty(_mounted);
        Assert.EndsWith("a test pod tries nfs:/export", Assert.Single(_engine.Lines).Message);
    }

    [Fact]
    public async Task Up_FoldersAreMissing_FailsWithOneShortError_AndLeavesNothing()
    {
        _mountsFail = true;

        var failure = await Assert.ThrowsAsync<DiagnosticException>(
            () => UpAsync(Export(members: 108) with { IsPerMember = true }));

        var error = Assert.Single(failure.Diagnostics);
        Assert.Equal("RI2622", error.Code);
        Assert.Contains("nfs:/export/cache-0: the NFS server has no such export or folder", error.Text);
        Assert.EndsWith("and 54 more\n", error.Text);
        Assert.Contains("nfs:/export/cache-{0..107}", error.Remedy);
        Assert.All(_cluster.Objects.Values, value => Assert.Equal("Event", value.Kind()));
    }

    [Fact]
    public async Task Up_ExportIsReadOnly_Fails()
    {
        _findings = new(["nfs:/export: the export is read-only"], 1, []);

        var failure = await Assert.ThrowsAsync<DiagnosticException>(() => UpAsync(Export(members: 1)));

        Assert.Matches("(?s)^RI2611 .*the export is read-only.* with rw", failure.Message);
        Assert.Empty(_cluster.Objects);
    }

    [Fact]
    public async Task Up_PodEndsWithoutFindings_Fails()
    {
        _cluster.WhyNotReady = _ => null;

        var failure = await Assert.ThrowsAsync<DiagnosticException>(() => UpAsync(Export(members: 1)));

        Assert.StartsWith("RI2623 ", failure.Message);
    }

    [Fact]
    public async Task Up_AfterAKilledRun_DeletesItsObjects()
    {
        Dictionary<string, JsonObject> left = [];
        _cluster.WhyNotReady = pod =>
        {
            left = new(_cluster.Objects);
            return RunPod(pod);
        };
        await UpAsync(Export(members: 1));
        Assert.Equal(4, left.Count);
        foreach (var (name, value) in left)
            _cluster.Objects[name] = value;

        await UpAsync(Export(members: 1));

        Assert.Empty(_cluster.Objects);
    }

    [Fact]
    public async Task Delete_NamesTheFoldersOfFormerMembersPoolsAndInstallations()
    {
        _findings = new([], 0, ["nfs:/export/cache-{100..107}"]);
        await UpAsync(Export(members: 100));
        await UpAsync(Export(members: 98));
        Assert.EndsWith("nfs:/export/cache-98, nfs:/export/cache-99", _engine.Lines[^1].Message);
        await UpAsync(export: null);

        await DeleteAsync();

        Assert.Contains("in 108 folders: nfs:/export/cache-{0..107}. ", _engine.Lines[^1].Message);
    }

    [Fact]
    public async Task Delete_FolderOfSomebodyElse_IsNotCalledTheDeploymentsOwn()
    {
        _findings = new([], 0, []) { ForeignFolders = ["nfs:/export/cache-{1..5}"] };
        await UpAsync(Export(members: 2));

        await DeleteAsync();

        Assert.Contains("in 1 folder: nfs:/export/cache-0. ", _engine.Lines[^2].Message);
        Assert.Contains("may still be in use: nfs:/export/cache-1. ", _engine.Lines[^1].Message);
    }

    [Fact]
    public async Task Delete_AfterACorrection_OnlyNamesTheNewExport()
    {
        await UpAsync(Export(members: 1) with { Path = "/wrong" });
        await UpAsync(Export(members: 1));

        await DeleteAsync();

        Assert.DoesNotContain(_engine.Lines, line => line.Message.Contains("/wrong", StringComparison.Ordinal));
    }

    private Task DeleteAsync() => _cluster.Provider(_engine).Delete(
        new DeleteRequest(s_urn, "prod/cache", _state, TimeSpan.Zero, OldInputs()), default);

    private ImmutableDictionary<string, PropertyValue> OldInputs() =>
        _state.RemoveRange(["folders", "foreignFolders", "clusterIdentity"]);

    private static DeclaredExport Export(int members) => new("Storage", "nfs", "/export", "1Gi")
    {
        Folders = [.. Enumerable.Range(0, members).Select(member => $"cache-{member}")],
    };

    private async Task UpAsync(DeclaredExport? export, bool preview = false)
    {
        var inputs = Bags.Declare(new NfsCheckSpec("cache", export is null ? [] : [export]), Bags.Deployment())
            .SetItem("template", InputValues.Write(JsonNode.Parse(Template)));
        var provider = _cluster.Provider(_engine);
        var update = new UpdateRequest(s_urn, "prod/cache", _state, inputs, TimeSpan.Zero, [], preview, OldInputs());
        var outputs = _state.IsEmpty
            ? (await provider.Create(new(s_urn, inputs, TimeSpan.Zero, preview), default)).Outputs
            : (await provider.Update(update, default)).Outputs;
        _state = outputs!.ToImmutableDictionary();
    }

    private KubeException? RunPod(JsonObject pod)
    {
        string[] paths =
        [
            .. _cluster.Objects.Values.Where(value => value.Kind() == "PersistentVolume")
                .Select(volume => (string)volume["spec"]!["nfs"]!["path"]!),
        ];
        _mounted.Add(paths);
        if (_mountsFail)
        {
            Array.ForEach(paths, path => AddMountFailure(pod, path));
            return new KubeException(HttpStatusCode.RequestTimeout, "Timeout", "not ready");
        }

        var message = Document.Write(_findings);
        var agent = new { name = "nfs-check", state = new { terminated = new { message } } };
        pod["status"] = JsonSerializer.SerializeToNode(new { containerStatuses = new[] { agent } });
        return null;
    }

    private void AddMountFailure(JsonObject pod, string path)
    {
        var entry = _cluster.Add("Event", path);
        entry["involvedObject"] = new JsonObject { ["kind"] = "Pod", ["name"] = pod.Name() };
        entry["reason"] = "FailedMount";
        entry["message"] = $"Mounting arguments: -t nfs nfs:{path} /x Output: No such file or directory";
    }
}
