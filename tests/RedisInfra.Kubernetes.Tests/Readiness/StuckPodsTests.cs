using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes.Readiness;

namespace RedisInfra.Kubernetes.Tests.Readiness;

public sealed class StuckPodsTests
{
    private const string Loop = """{"waiting":{"reason":"CrashLoopBackOff"}}""";
    private const string Began = "2026-01-01T00:00:00Z";
    private const string Later = "2026-01-01T09:00:00Z";

    [Theory]
    [InlineData("old", 2, true)]
    [InlineData("new", 2, false)]
    [InlineData("old", 1, false)]
    public void HasOtherRevision_OnceTheControllerHasSeenIt(string revision, int observed, bool expected) =>
        Assert.Equal(expected, StuckPods.HasOtherRevision(Pod(Loop, revision), Set(observed)));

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
