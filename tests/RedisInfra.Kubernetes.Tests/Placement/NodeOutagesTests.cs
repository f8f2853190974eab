using System.Net;
using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Kubernetes.Tests.Api;
using RedisInfra.Model.Placement;

namespace RedisInfra.Kubernetes.Tests.Placement;

public sealed class NodeOutagesTests
{
    private const string Kinds = """
        {"resources":[{"name":"pods","kind":"Pod","namespaced":true},{"name":"nodes","kind":"Node","namespaced":false},
         {"name":"persistentvolumeclaims","kind":"PersistentVolumeClaim","namespaced":true},
         {"name":"persistentvolumes","kind":"PersistentVolume","namespaced":false}]}
        """;

    private const string Volume = """
        {"spec":{"nodeAffinity":{"required":{"nodeSelectorTerms":[{"matchExpressions":
         [{"key":"kubernetes.io/hostname","operator":"In","values":["node-b"]}]}]}}}}
        """;

    private const string PendingPod = """
        {"metadata":{"name":"cache-0","namespace":"prod"},
         "spec":{"volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"data-cache-0"}}]},
         "status":{"phase":"Pending","conditions":[{"type":"PodScheduled","status":"False"}]}}
        """;

    private string _pod = Pod(ready: "False", containersReady: "True");

    /// <summary>The status of the node's condition Ready; null if Nodes may not be read.</summary>
    private string? _nodeStatus = "Unknown";

    private bool _isCordoned;

    /// <summary>When the condition Ready has last changed. The Node was created at 10:00.</summary>
    private string _nodeChangedAt = "2026-01-01T12:00:00Z";

    [Theory]
    [InlineData("Unknown", "False", true)]
    [InlineData("True", "False", false)]
    [InlineData(null, "True", true)]
    [InlineData(null, "False", false)]
    public async Task Find_UnreadyPod_IsAbsentOnlyIfItsNodeIsDown(string? node, string containersReady, bool isAbsent)
    {
        _nodeStatus = node;
        _pod = Pod(ready: "False", containersReady);
        await using var client = Server().Client();

        var absent = await client.Outages.FindAsync("prod", null, CancellationToken.None);

        Assert.Equal(isAbsent, absent.Any(pod => pod is { Node: "node-b", Reason: Absence.NodeNotReady }));
    }

    [Fact]
    public async Task Find_ReadyPods_ReadsNoNode()
    {
        _pod = Pod(ready: "True", containersReady: "True");
        var server = Server();
        await using var client = server.Client();

        Assert.Empty(await client.Outages.FindAsync("prod", null, CancellationToken.None));
        Assert.Single(server.Asked);
    }

    [Theory]
    [InlineData("Unknown", true)]
    [InlineData("True", false)]
    [InlineData(null, false)]
    public async Task Find_PendingPod_IsAbsentOnlyIfTheNodeOfItsVolumeIsDown(string? node, bool isAbsent)
    {
        _nodeStatus = node;
        _pod = PendingPod;
        await using var client = Server().Client();

        var absent = await client.Outages.FindAsync("prod", null, CancellationToken.None);

        Assert.Equal(isAbsent, absent.Any(pod => pod is { Node: "node-b", MayRun: false }));
    }

    [Theory]
    [InlineData("2026-01-01T10:00:01Z", false)]
    [InlineData("2026-01-01T10:30:00Z", true)]
    public async Task Find_PendingPod_IsNotAbsentWhileANewNodeStarts(string changedAt, bool isAbsent)
    {
        _nodeStatus = "False";
        _nodeChangedAt = changedAt;
        _pod = PendingPod;
        await using var client = Server().Client();

        var absent = await client.Outages.FindAsync("prod", null, CancellationToken.None);

        Assert.Equal(isAbsent, absent.Any(pod => pod.Node == "node-b"));
    }

    [Theory]
    [InlineData("True", true, "didn't match pod topology spread constraints", "run kubectl uncordon node-b")]
    [InlineData("Unknown", true, "didn't match pod topology spread constraints", "then delete the Node")]
    [InlineData("Unknown", false, "didn't match pod anti-affinity rules", "then delete the Node")]
    [InlineData("True", false, "didn't match pod topology spread constraints", null)]
    [InlineData("True", true, "Insufficient cpu", null)]
    public async Task Find_PendingSentinel_IsAbsentOnlyIfItsSpreadAwaitsANode(
        string node, bool isCordoned, string message, string? advice)
    {
        _nodeStatus = node;
        _isCordoned = isCordoned;
        _pod = $$"""
            { "metadata": { "name": "cache-sentinel-0", "namespace": "prod",
                "ownerReferences": [{ "kind": "StatefulSet", "name": "cache-sentinel", "controller": true }] },
              "spec": { },
              "status": { "conditions": [{ "type": "PodScheduled", "status": "False", "message": "{{message}}" }] } }
            """;
        await using var client = Server().Client();

        var absent = await client.Outages.FindAsync("prod", null, CancellationToken.None);

        Assert.Equal(advice is not null, absent.Any(pod => pod is { IsConfirmed: true, MayRun: false }));
        Assert.Contains(advice ?? "", absent.Warning("cache", "").ToString());
    }

    [Fact]
    public async Task OpenTunnel_NodeIsDown_NamesTheNode_AndOnlyWaitsOnce()
    {
        await using var client = Server().Client();
        var attempts = 0;
        async Task<Stream> HangAsync(CancellationToken cancellationToken)
        {
            attempts++;
            await Task.Delay(TimeSpan.FromMinutes(1), cancellationToken);
            return Stream.Null;
        }

        for (var call = 0; call < 2; call++)
        {
            var failure = await Assert.ThrowsAsync<KubeException>(
                () => client.Outages.OpenTunnelAsync("prod", "cache-0", HangAsync, CancellationToken.None));
            Assert.Contains("node-b", failure.Message);
        }

        Assert.Equal(1, attempts);
    }

    [Fact]
    public async Task OpenTunnel_ACallerHasGivenUpEarly_OpensForTheNextCaller()
    {
        _pod = Pod(ready: "True", containersReady: "True");
        var time = new ManualTime();
        await using var client = Server().Client(time);
        using var deadline = new CancellationTokenSource();
        async Task<Stream> OpenSlowlyAsync(CancellationToken cancellationToken)
        {
            // After a second, the pod's node is checked.
            await Task.Delay(TimeSpan.FromSeconds(1.5), cancellationToken);
            time.Seconds = 5;
            await deadline.CancelAsync();
            throw new OperationCanceledException(cancellationToken);
        }

        await Assert.ThrowsAsync<OperationCanceledException>(
            () => client.Outages.OpenTunnelAsync("prod", "cache-0", OpenSlowlyAsync, deadline.Token));
        var tunnel = await client.Outages.OpenTunnelAsync(
            "prod", "cache-0", _ => Task.FromResult(Stream.Null), CancellationToken.None);

        Assert.Same(Stream.Null, tunnel);
    }

    [Fact]
    public async Task OpenTunnel_UnreadyNodeStillAnswers_Opens()
    {
        await using var client = Server().Client();

        var tunnel = await client.Outages.OpenTunnelAsync(
            "prod", "cache-0", _ => Task.FromResult(Stream.Null), CancellationToken.None);

        Assert.Same(Stream.Null, tunnel);
    }

    [Fact]
    public void Check_PodHasLostItsNode_GivesAReasonThatEndsTheWait()
    {
        var state = ReadinessRules.Check(JsonNode.Parse(_pod)!.AsObject(), new RelatedObjects());

        var reason = Assert.Single(state.Reasons);
        Assert.Equal(TimeSpan.FromSeconds(5), new ReadinessOptions().GraceOf(reason));
        Assert.Contains("node-b", reason.Message);
    }

    [Fact]
    public void HasLostNode_OnlyAReadinessGateIsClosed_IsFalse()
    {
        var pod = JsonNode.Parse(_pod)!.As<V1Pod>();
        pod.Condition("Ready")!.Reason = "ReadinessGatesNotReady";

        Assert.False(PodDiagnosis.HasLostNode(pod));
    }

    [Theory]
    [InlineData(-5, true)]
    [InlineData(5, false)]
    public void IsCrashing_ContainerHasJustEnded_UnlessItsNodeRebooted(int sandboxAfterSeconds, bool isCrashing)
    {
        var now = DateTimeOffset.UnixEpoch;
        var end = new V1ContainerState { Terminated = new() { FinishedAt = now.UtcDateTime } };
        var pod = new V1Pod { Status = new() { ContainerStatuses = [new() { LastState = end }] } };
        var sandboxAt = now.UtcDateTime.AddSeconds(sandboxAfterSeconds);
        pod.Status.Conditions = [new() { Type = "PodReadyToStartContainers", LastTransitionTime = sandboxAt }];

        Assert.Equal(isCrashing, PodDiagnosis.IsCrashing(pod, now.AddMinutes(1)));
    }

    private static string Pod(string ready, string containersReady) => $$"""
        { "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "cache-0", "namespace": "prod" },
          "spec": { "nodeName": "node-b" },
          "status": { "phase": "Running", "conditions": [{ "type": "Ready", "status": "{{ready}}" },
            { "type": "ContainersReady", "status": "{{containersReady}}" }] } }
        """;

    private static string ListOf(string item) =>
        $$"""{ "metadata": { "resourceVersion": "1" }, "items": [{{item}}] }""";

    private FakeServer Server() => new((request, _) => Answer(request.RequestUri!.AbsolutePath)) { Kinds = Kinds };

    private (HttpStatusCode Status, string Body) Answer(string path)
    {
        if (path.Contains("/nodes") && _nodeStatus is null)
            return (HttpStatusCode.Forbidden, """{"kind":"Status","reason":"Forbidden","message":"forbidden"}""");

        var node = $$"""
            { "metadata": { "name": "node-b", "labels": { "kubernetes.io/hostname": "node-b" },
                "creationTimestamp": "2026-01-01T10:00:00Z" },
              "spec": { "unschedulable": {{(_isCordoned ? "true" : "false")}} },
              "status": { "conditions": [{ "type": "Ready", "status": "{{_nodeStatus}}",
                "lastTransitionTime": "{{_nodeChangedAt}}" }] } }
            """;
        var body = path.Split('/')[^1] switch
        {
            "pods" => ListOf(_pod),
            "nodes" => ListOf(node),
            "node-b" => node,
            "data-cache-0" => """{"spec":{"volumeName":"local"}}""",
            "local" => Volume,
            _ => _pod,
        };
        return (HttpStatusCode.OK, body);
    }

    /// <summary>A clock whose timers are real, but whose timestamps only change when the test says so.</summary>
    private sealed class ManualTime : TimeProvider
    {
        public long Seconds { get; set; }

        public override long TimestampFrequency => 1;

        public override long GetTimestamp() => Seconds;
    }
}
