using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi.Experimental.Provider;
using RedisInfra.StandIns.Plugins;
using RedisInfra.StandIns.Plugins.Kubernetes;

namespace StandIns.Plugins.Tests.Kubernetes;

/// <summary>What is there already when something is to be created.</summary>
public sealed partial class KubernetesProviderTests
{
    private const string Exists = "ConfigMap \"ns/a\" already exists, and isn't in this stack's state (field "
        + "managers: helm). Restore the state of the stack that created it, import it, or choose another name or "
        + "namespace.";

    private const string Claim = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a, namespace: ns}, "
        + "spec: {storageClassName: c}}";

    private const string Upsert = "{upsertExistingObjects: true}";

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Create_ObjectOfSomeoneElse_NamesItAndWhoManagesIt(bool preview)
    {
        PutForeign();

        Assert.Equal(Exists, await RefusalAsync(Map, preview));
        Assert.Empty(_cluster.Calls);
    }

    /// <summary>Its data is why it is there: what is said must not cost it.</summary>
    [Fact]
    public async Task Create_PvcThatWasKept_SaysHowItsDataIsAdopted()
    {
        _cluster["PersistentVolumeClaim ns/a"] = Live("{metadata: {name: a, namespace: ns}}");

        var output = await RefusalAsync(Claim);

        Assert.StartsWith("PersistentVolumeClaim \"ns/a\" already exists", output);
        Assert.Contains("run up once with PULUMI_K8S_UPSERT_EXISTING_OBJECTS=true", output);
    }

    [Fact]
    public async Task Create_ObjectThatAnotherStateMadeForTheSameUrn_IsRefused()
    {
        await CreateAsync(Map);

        Assert.Contains("already exists", await RefusalAsync(Map));
    }

    [Fact]
    public async Task Create_PreviewOfDataThatIsUnknownYet_FindsItByItsName()
    {
        PutForeign();

        Assert.Equal(Exists, await RefusalAsync(Map.Replace("x: y", "x: ???"), preview: true));
    }

    [Theory]
    [InlineData("{name: a, namespace: ???}")]
    [InlineData("{name: ???, namespace: ns}")]
    [InlineData("???")]
    public async Task Create_PreviewOfALocationThatIsStillUnknown_IsLeftToTheUpdate(string metadata)
    {
        _cluster["ConfigMap a"] = Live("{metadata: {name: a}}");

        Assert.Null(await RefusalAsync($"{{apiVersion: v1, kind: ConfigMap, metadata: {metadata}}}", preview: true));
    }

    [Theory]
    [InlineData("ns/a", null)]
    [InlineData("ns/other", Exists)]
    public async Task Create_PreviewOfAReplacement_IsRefusedOnlyForAnotherObject(string standing, string? refusal)
    {
        PutForeign();
        var (provider, inputs) = (await ProviderAsync(), Manifest.Of(Map));
        await provider.Diff(new(UrnOf(ConfigMap), standing, inputs, inputs, [], inputs), default);

        var error = await Record.ExceptionAsync(() =>
            provider.Create(new(UrnOf(ConfigMap), inputs, TimeSpan.Zero, preview: true), default));

        Assert.Equal(refusal, error?.Message);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Create_UpsertExistingObjects_TakesItOver(bool preview)
    {
        PutForeign();

        Assert.Null(await RefusalAsync(Map, preview, Upsert));
    }

    [Theory]
    [InlineData("WaitForFirstConsumer", "{}", true)]
    [InlineData("WaitForFirstConsumer", "{pulumi.com/skipAwait: 'true'}", false)]
    [InlineData("Immediate", "{}", false)]
    public async Task Create_PvcThatIsBoundAlready_FailsAsWithTheOfficialProvider(
        string mode, string annotations, bool fails)
    {
        _cluster["PersistentVolumeClaim ns/a"] = Live("{metadata: {name: a}, status: {phase: Bound}}");
        _cluster["StorageClass c"] = Live($"{{volumeBindingMode: {mode}}}");

        var output = await RefusalAsync(Claim.Replace("ns}", $"ns, annotations: {annotations}}}"), settings: Upsert);

        Assert.Equal(fails ? true : null, output?.Contains("didn't become live"));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(504)]
    public async Task Create_NoAnswer_IsRecordedBecauseItMayExist(int status)
    {
        _cluster.Refuse = _ => new ClusterException(status, "NoAnswer", "connection lost");

        var error = await Assert.ThrowsAsync<ResourceInitException>(() => CreateAsync(Map));

        Assert.Equal("ns/a", error.Id);
        Assert.StartsWith("ConfigMap \"ns/a\" couldn't be applied", error.Message);
    }

    [Theory]
    [InlineData(true, "the wait was cancelled")]
    [InlineData(false, "connection lost")]
    public async Task Create_WaitThatBreaksOff_IsRecorded(bool isCancelled, string reason)
    {
        using var ctrlC = new CancellationTokenSource();
        _cluster.Problems = _ =>
        {
            ctrlC.Cancel();
            throw isCancelled ? new OperationCanceledException() : new IOException(reason);
        };
        var provider = await ProviderAsync();

        var error = await Assert.ThrowsAsync<ResourceInitException>(() =>
            provider.Create(new(UrnOf(ConfigMap), Manifest.Of(Map), TimeSpan.Zero, preview: false), ctrlC.Token));

        Assert.Equal("uid-1", ObjectName.Metadata(error.Outputs).Text("uid"));
        Assert.Contains(reason, error.Message);
    }

    [Fact]
    public async Task Read_OfAnInterruptedCreation_KeepsItsInputsAndItsFieldManager()
    {
        var created = await CreateAsync(Map);
        _cluster["ConfigMap ns/a"]["data"]!["x"] = "reworded";

        var read = await ReadAsync("ns/a", Manifest.Of(Map), Manifest.Of(Map));

        Assert.Empty(ObjectDiff.Changes(read.Inputs!.ToImmutableDictionary(), Manifest.Of(Map)));
        Assert.Equal(created.Outputs![Checkpoint.FieldManager], read.Outputs![Checkpoint.FieldManager]);
    }

    [Theory]
    [InlineData("{x: y, default: z}", false)]
    [InlineData("{x: other}", true)]
    [InlineData("{default: z}", true)]
    public async Task Diff_AfterAnImport_ComparesWhatTheProgramDeclares(string data, bool differs)
    {
        _cluster["ConfigMap ns/a"] = Live(Map.Replace("{x: y}", data));
        var read = await ReadAsync("ns/a", [], []);

        var diff = await (await ProviderAsync()).Diff(new(
            UrnOf(ConfigMap), "ns/a", read.Outputs!.ToImmutableDictionary(), Manifest.Of(Map), [],
            read.Inputs!.ToImmutableDictionary()), default);

        Assert.Equal(differs, diff.Changes);
    }

    [Fact]
    public async Task Update_OfWhatTheOfficialProviderCreated_TakesItsFieldsOverFirst()
    {
        _cluster["ConfigMap ns/a"] = Live("""
            metadata:
              resourceVersion: '7'
              managedFields:
              - {manager: pulumi-kubernetes, operation: Update, fieldsV1: {data: {x: {}}}}
              - {manager: ours, operation: Apply, fieldsV1: {data: {y: {}}}}
              - {manager: helm, operation: Update}
            """);
        var inputs = Manifest.Of(Map);

        await (await ProviderAsync()).Update(new(
            UrnOf(ConfigMap), "ns/a", Manifest.Of("{__fieldManager: ours}"), inputs, default, [], false, inputs),
            default);

        var patch = Live("""
            metadata:
              resourceVersion: '7'
              managedFields:
              - {manager: ours, operation: Apply, fieldsV1: {data: {x: {}, y: {}}}}
              - {manager: helm, operation: Update}
            """);
        Assert.True(JsonNode.DeepEquals(patch, JsonNode.Parse(_cluster.Calls[0].Split(' ', 4)[3])));
        Assert.Equal("apply v1 ConfigMap \"ns/a\" dryRun=False force=False", _cluster.Calls[1]);
    }

    private void PutForeign() =>
        _cluster["ConfigMap ns/a"] = Live("{metadata: {name: a, managedFields: [{manager: helm}]}}");

    private async Task<string?> RefusalAsync(string yaml, bool preview = false, string settings = "{}")
    {
        var provider = await ProviderAsync(settings);
        return (await Record.ExceptionAsync(() =>
            provider.Create(new(UrnOf(ConfigMap), Manifest.Of(yaml), TimeSpan.Zero, preview), default)))?.Message;
    }
}
