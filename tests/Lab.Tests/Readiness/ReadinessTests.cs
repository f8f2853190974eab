using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;

namespace Lab.Tests.Readiness;

/// <summary>The waiter with real watches, events and logs. PodDiagnosisTests has more reasons, as recordings.</summary>
public sealed class ReadinessTests(LabNamespace ns) : IClassFixture<LabNamespace>, IAsyncLifetime
{
    private static readonly ReadinessOptions s_quick = new()
    {
        Timeout = TimeSpan.FromSeconds(120),
        Grace = TimeSpan.FromSeconds(2),
        ShortGrace = TimeSpan.FromSeconds(1),
        StartTimeout = TimeSpan.FromSeconds(2),
    };

    /// <summary>For what is to get ready: on a busy machine a reason that passes may stay for seconds.</summary>
    private static readonly ReadinessOptions s_patient = new() { Timeout = TimeSpan.FromSeconds(120) };

    private readonly ConcurrentQueue<string> _output = new();
    private KubeClient _client = null!;

    public async Task InitializeAsync() =>
        _client = await KubeClient.ConnectAsync(new KubeTarget(Lab.Kubeconfig, Lab.Context, ns.Name));

    public async Task DisposeAsync() => await _client.DisposeAsync();

    [LabFact]
    public async Task WaitAsync_StatefulSetAndService_ReturnWhenThePodIsReady()
    {
        var service = Manifests.Parse("""
            {"apiVersion":"v1","kind":"Service","metadata":{"name":"good"},"spec":{"selector":{"app":"good"},
             "ports":[{"name":"redis","port":6379,"protocol":"TCP"}]}}
            """);
        service = await _client.ApplyAsync(service, null, default);
        var set = await _client.ApplyAsync(Manifests.StatefulSet("good"), null, default);

        await Task.WhenAll(WaitAsync(service, s_patient), WaitAsync(set, s_patient));

        Assert.Contains(_output, s => s.StartsWith("0 of 1 pods ready; good-0: ", StringComparison.Ordinal));
        var live = await _client.GetAsync("v1", "Endpoints", null, "good", default);
        Assert.NotEmpty(live!["subsets"]!.AsArray());
    }

    [LabFact]
    public async Task WaitAsync_BadImage_NamesItAndTheRegistrysWords()
    {
        var failed = await FailAsync(Manifests.StatefulSet("image", image: "localhost:1/none:1"));
        AssertReason(failed, ReasonKind.ImagePull, "image \"localhost:1/none:1\" can't be pulled: ",
            "the lab has no registry");
        Assert.False(failed.IsTimeout);
    }

    [LabFact]
    public async Task WaitAsync_CrashLoop_ShowsTheExitCodeAndTheLog()
    {
        var failed = await FailAsync(Manifests.StatefulSet(
            "crash", command: """["sh","-c","echo cannot read the config >&2; exit 7"]"""));
        AssertReason(failed, ReasonKind.CrashLoop, "container \"redis\" ended with exit code 7, restarted ");
        Assert.Contains("    | cannot read the config", failed.Message);
    }

    [LabFact]
    public async Task WaitAsync_ProbeFails_ShowsWhatItSaid()
    {
        var set = Manifests.StatefulSet("probe", more: """
            "readinessProbe":{"exec":{"command":["sh","-c","echo LOADING; exit 1"]},"periodSeconds":1}
            """);
        await _client.ApplyAsync(set, null, default);
        await Poll.UntilAsync(
            async () => (await ns.KubectlAsync("get", "events")).Contains("LOADING"), Poll.Healing, () => "a probe");
        var failed = await FailAsync(set, s_quick with { Timeout = TimeSpan.FromSeconds(4) });
        Assert.True(failed.IsTimeout);
        AssertReason(failed, ReasonKind.Probe, "Readiness probe failed: LOADING");
        const string Summary = "isn't ready after 4 s: 0 of 1 pods ready; probe-0: running, not ready";
        Assert.True(failed.Message.Contains(Summary), failed.Message);
    }

    [LabFact]
    public async Task WaitAsync_MissingVolumeSource_NamesIt()
    {
        var failed = await FailAsync(Manifests.StatefulSet(
            "volume", more: """
            "volumeMounts":[{"name":"config","mountPath":"/config"}]
            """, podMore: """
            ,"volumes":[{"name":"config","configMap":{"name":"missing"}}]
            """));
        AssertReason(failed, ReasonKind.Volume, "configmap \"missing\" not found");
    }

    [LabFact]
    public async Task WaitAsync_MissingStorageClass_NamesIt()
    {
        var set = Manifests.StatefulSet("claims");
        set["spec"]!["volumeClaimTemplates"] = JsonNode.Parse("""
            [{"metadata":{"name":"data"},"spec":{"storageClassName":"missing","accessModes":["ReadWriteOnce"],
              "resources":{"requests":{"storage":"1Gi"}}}}]
            """);
        var failed = await FailAsync(set, s_quick with { StartTimeout = TimeSpan.FromSeconds(8) });
        AssertReason(failed, ReasonKind.Pvc, "storageclass.storage.k8s.io \"missing\" not found");

        var claim = Manifests.Parse("""
            {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"alone"},"spec":{
             "storageClassName":"missing","accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}
            """);
        AssertReason(await FailAsync(claim), ReasonKind.Pvc, "storageclass.storage.k8s.io \"missing\" not found");
    }

    [LabFact]
    public async Task WaitAsync_PvcThatWaitsForItsFirstConsumer_IsReadyAtOnce()
    {
        var claim = Manifests.Parse("""
            {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"later"},"spec":{
             "accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}
            """);
        var live = await WaitAsync(await _client.ApplyAsync(claim, null, default), s_patient);
        Assert.Equal("Pending", (string?)live["status"]!["phase"]);
    }

    [LabFact]
    public async Task WaitAsync_DeletedMeanwhile_SaysSo()
    {
        var set = await _client.ApplyAsync(
            Manifests.StatefulSet("deleted", image: "localhost:1/none:1"), null, default);
        var waiting = WaitAsync(set, s_patient);
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        while (_output.IsEmpty)
            await Task.Delay(20, deadline.Token);
        await _client.DeleteAsync("apps/v1", "StatefulSet", null, "deleted", null, default);
        var failed = await Assert.ThrowsAsync<ReadinessException>(() => waiting);
        Assert.Equal("StatefulSet deleted was deleted during the wait for it", failed.Message);
    }

    private async Task<JsonObject> WaitAsync(JsonObject o, ReadinessOptions options) =>
        await new ReadinessWaiter(_client, options).WaitAsync(o, _output.Enqueue, default);

    private async Task<ReadinessException> FailAsync(JsonObject o, ReadinessOptions? options = null)
    {
        var applied = await _client.ApplyAsync(o, null, default);
        return await Assert.ThrowsAsync<ReadinessException>(() => WaitAsync(applied, options ?? s_quick));
    }

    private static void AssertReason(ReadinessException failed, ReasonKind kind, params string[] words)
    {
        var reason = failed.Reasons.First(r => r.Kind == kind);
        Assert.All(words, w => Assert.Contains(w, reason.Message));
    }
}
