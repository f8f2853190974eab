using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes.Readiness;

namespace RedisInfra.Kubernetes.Tests.Readiness;

/// <summary>Which pods an update replaces because it would wait for them for ever.</summary>
public sealed class StuckPodsTests
{
    private const string Loop = """{"waiting":{"reason":"CrashLoopBackOff"}}""";
    private const string Running = """{"running":{"startedAt":"2026-01-01T00:00:05Z"}}""";
    private const string Began = "2026-01-01T00:00:00Z";
    private const string Later = "2026-01-01T09:00:00Z";

    private static readonly TimeSpan s_long = TimeSpan.FromMinutes(1);

    [Fact]
    public void WhyReplaced_CantStartAndHasAnEarlierRevision_SaysWhy()
    {
        var why = StuckPods.WhyReplaced(Pod(Loop), Set(), [], TimeSpan.Zero);

        Assert.Equal(ReasonKind.CrashLoop, why?.Kind);
        Assert.Equal("s-0", why?.About);
        Assert.Equal("s", StuckPods.SetOf(Pod(Loop)));
    }

    [Fact]
    public void WhyReplaced_RunsButIsNotReady_GetsSomeTimeToLoadItsData()
    {
        Assert.Null(StuckPods.WhyReplaced(Pod(Running), Set(), [], TimeSpan.Zero));
        Assert.Equal("s-0: it runs, but isn't ready", $"{StuckPods.WhyReplaced(Pod(Running), Set(), [], s_long)}");
    }

    [Fact]
    public void WhyReplaced_StatefulSetAsItWas_IsLeft()
    {
        Assert.Null(StuckPods.WhyReplaced(Pod(Loop, "new"), Set(), [], TimeSpan.Zero));
        // Changed, and the controller hasn't seen it.
        Assert.Null(StuckPods.WhyReplaced(Pod(Loop), Set(observed: 1), [], TimeSpan.Zero));
    }

    [Theory]
    [InlineData("persistentVolumeClaim", Later, false, true)]
    [InlineData("emptyDir", Later, true, true)]
    [InlineData("emptyDir", Began, true, false)]
    public void Pod_ThatCantStart_ShowsWhetherItMayHaveFiles(string volume, string since, bool isEphemeral, bool served)
    {
        var pod = Pod(Loop, volume: volume, since: since);

        Assert.Equal((isEphemeral, served), (PodDiagnosis.IsEphemeral(pod), PodDiagnosis.WasReady(pod)));
    }

    private static V1StatefulSet Set(int observed = 2) => JsonNode.Parse($$$"""
        {"metadata":{"name":"s","generation":2},"status":{"observedGeneration":{{{observed}}},"updateRevision":"new"} }
        """)!.As<V1StatefulSet>();

    private static V1Pod Pod(
        string state, string revision = "old", string volume = "persistentVolumeClaim", string since = Later) =>
        JsonNode.Parse($$$"""
            {"metadata":{"name":"s-0","labels":{"controller-revision-hash":"{{{revision}}}"},
             "ownerReferences":[{"kind":"StatefulSet","name":"s"}]},
             "spec":{"volumes":[{"name":"data","{{{volume}}}":{} }]},
             "status":{"phase":"Running","startTime":"{{{Began}}}",
              "conditions":[{"type":"Ready","status":"False","lastTransitionTime":"{{{since}}}"}],
              "containerStatuses":[{"name":"redis","ready":false,"restartCount":1,"state":{{{state}}} }]} }
            """)!.As<V1Pod>();
}
