using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes.Readiness;

namespace RedisInfra.Kubernetes.Tests.Readiness;

public sealed class PodDiagnosisTests
{
    [Theory]
    [InlineData("Never", ReasonKind.Failed)]
    [InlineData("Always", ReasonKind.CrashLoop)]
    public void Check_SidecarKeepsCrashing_EndsTheWaitOnlyForAPodThatRunsOnce(string policy, ReasonKind kind)
    {
        var pod = JsonNode.Parse($$"""
            { "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "q" }, "spec": { "restartPolicy": "{{policy}}" },
              "status": { "phase": "Pending", "initContainerStatuses": [
                { "name": "agent", "restartCount": 1, "state": { "waiting": { "reason": "CrashLoopBackOff" } } } ] } }
            """)!.AsObject();

        var state = ReadinessRules.Check(pod, new RelatedObjects());

        Assert.Equal(kind, Assert.Single(state.Reasons).Kind);
    }

    [Theory]
    [InlineData("image", ReasonKind.ImagePull, "image \"localhost:1/none:1\" can't be pulled: failed to do request: "
        + "Head \"http://localhost:1/v2/none/manifests/1\": dial tcp 127.0.0.1:1: connect: connection refused")]
    [InlineData("image-name", ReasonKind.ImageName, "image \"UPPER/Case::1\" has an invalid name")]
    [InlineData("cpu", ReasonKind.Unschedulable, "no node takes the pod: 0/1 nodes are available: 1 Insufficient cpu")]
    [InlineData("crash", ReasonKind.CrashLoop, "container \"redis\" ended with exit code 7, restarted 7 times")]
    [InlineData("oom", ReasonKind.CrashLoop, "container \"redis\" was killed for using more memory than its limit "
        + "(OOMKilled), restarted 6 times")]
    [InlineData("probe", ReasonKind.Probe, "container \"redis\": Readiness probe failed: LOADING")]
    [InlineData("secret", ReasonKind.ContainerConfig,
        "container \"redis\" can't be created: secret \"missing\" not found")]
    public void Diagnose_RecordedPod_GivesTheReason(string name, ReasonKind kind, string message)
    {
        var recorded = Recorded.Load(name);
        var reason = Assert.Single(PodDiagnosis.Diagnose(recorded.Pod, recorded.Related.Events));
        Assert.Equal((kind, name, message), (reason.Kind, reason.About, reason.Message));
        Assert.False(PodDiagnosis.IsReady(recorded.Pod));
    }

    [Theory]
    [InlineData("secret")]
    [InlineData("configmap")]
    public void Diagnose_KubeletThatHasNotReadTheObjectYet_IsNoReason(string kind)
    {
        var recorded = Recorded.Load("secret");
        recorded.Pod.Status.ContainerStatuses[0].State.Waiting.Message =
            $"failed to sync {kind} cache: timed out waiting for the condition";
        Assert.Empty(PodDiagnosis.Diagnose(recorded.Pod, recorded.Related.Events));
    }

    /// <summary>The kubelet's last word is that it took too long; the one before says why.</summary>
    [Fact]
    public void Diagnose_NfsThatCannotBeMounted_SaysWhatAndWhy()
    {
        const string Mount = "MountVolume.SetUp failed for volume \"data\" : mount failed: exit status 32 Mounting "
            + "arguments: -t nfs -o hard nfs.example:/export/x /y Output: mount.nfs: Connection refused";
        var recorded = Recorded.Load("secret");
        recorded.Pod.Status.ContainerStatuses[0].State.Waiting = new() { Reason = "ContainerCreating" };
        var events = new[] { "Unable to attach or mount volumes: timed out", Mount }
            .Select(output => new Corev1Event
            {
                Reason = "FailedMount",
                Message = output,
                InvolvedObject = new() { Kind = "Pod", Name = recorded.Pod.Name() },
            }).ToList();

        var reason = Assert.Single(PodDiagnosis.Diagnose(recorded.Pod, events));

        Assert.Equal(ReasonKind.Volume, reason.Kind);
        Assert.Equal(
            "a volume can't be mounted: nfs.example:/export/x: the NFS server doesn't answer. "
                + $"The kubelet said: {Mount}",
            reason.Message);
    }

    [Theory]
    [InlineData("FailedMount", "Pulling", 0)]
    [InlineData("Pulled", "FailedMount", 1)]
    public void Diagnose_MountFailure_IsOverWhenAnImageIsPulled(string earlier, string later, int reasons)
    {
        var pod = Recorded.Load("secret").Pod;
        pod.Status.ContainerStatuses[0].State.Waiting = new() { Reason = "ContainerCreating" };
        var events = new[] { earlier, later }
            .Select((reason, second) => new Corev1Event
            {
                Reason = reason,
                LastTimestamp = DateTime.UnixEpoch.AddSeconds(second),
                InvolvedObject = new() { Kind = "Pod", Name = pod.Name() },
            }).ToList();

        Assert.Equal(reasons, PodDiagnosis.Diagnose(pod, events).Count);
    }

    [Fact]
    public void Diagnose_UnboundPvc_NamesThePvcsReasonToo()
    {
        var recorded = Recorded.Load("claim");
        Assert.Equal(
            [
                "claim: no node takes the pod: 0/1 nodes are available: "
                    + "1 pod has unbound immediate PersistentVolumeClaims",
                "data: the PVC gets no volume: storageclass.storage.k8s.io \"missing\" not found",
            ],
            PodDiagnosis.Diagnose(recorded.Pod, recorded.Related.Events).Select(r => r.ToString()));
    }

    [Fact]
    public void LastTerminations_ContainersHaveEnded_OnlyNamesUnreadyOnes()
    {
        var termination = Assert.Single(PodDiagnosis.LastTerminations(Recorded.Load("oom").Pod));

        Assert.Contains("OOMKilled", termination.Description);
        Assert.Empty(PodDiagnosis.LastTerminations(Recorded.Load("port-a").Pod));
    }

    [Fact]
    public void Diagnose_ReadyPodThatWasRestarted_IsFine()
    {
        var recorded = Recorded.Load("port-a");
        Assert.True(PodDiagnosis.IsReady(recorded.Pod));
        Assert.Empty(PodDiagnosis.Diagnose(recorded.Pod, recorded.Related.Events));
    }

    [Fact]
    public void Diagnose_ProbeEventOfAnEarlierRun_DoesNotCount()
    {
        var recorded = Recorded.Load("probe");
        recorded.Pod.Status.ContainerStatuses[0].State.Running.StartedAt = DateTime.MaxValue;
        Assert.Empty(PodDiagnosis.Diagnose(recorded.Pod, recorded.Related.Events));
    }

    [Fact]
    public void Diagnose_EventsOfAnEarlierPodOfThatName_DoNotCount()
    {
        var recorded = Recorded.Load("probe");
        recorded.Pod.Metadata.Uid = "another";
        Assert.Empty(PodDiagnosis.Diagnose(recorded.Pod, recorded.Related.Events));
    }

    [Fact]
    public void Diagnose_PodThatIsBeingDeleted_HasNoReason()
    {
        var recorded = Recorded.Load("image");
        recorded.Pod.Metadata.DeletionTimestamp = DateTime.UnixEpoch;
        Assert.Empty(PodDiagnosis.Diagnose(recorded.Pod, recorded.Related.Events));
        Assert.Equal("Terminating", PodDiagnosis.Describe(recorded.Pod));
    }

    [Fact]
    public void Diagnose_FailedPod_NamesTheExitCode()
    {
        var pod = JsonNode.Parse("""
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"p","uid":"1"},"status":{"phase":"Failed",
             "containerStatuses":[
             {"name":"job","state":{"terminated":{"exitCode":2,"reason":"Error","message":"no such key\n"}}}]}}
            """)!.AsObject();
        var reason = Assert.Single(PodDiagnosis.Diagnose(pod.As<V1Pod>(), []));
        Assert.Equal(
            new NotReadyReason(
                ReasonKind.Failed, "p", "the pod failed: container \"job\" ended with exit code 2: no such key", "job"),
            reason);
    }
}
