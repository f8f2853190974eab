using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Rollout;

public sealed partial class RolloutTests
{
    [Fact]
    public async Task Update_MasterIsOnlyReadyBetweenCrashes_ReplacesItWhileItsReplicaWaitsForIt()
    {
        _cluster.RecordCrash("cache-0-1");
        _cluster.Deleted = pod =>
        {
            _restarted.Add(pod.Name);
            if (pod.Name == "cache-0-0")
                Crash("cache-0-1");
            else
                _restarted.ForEach(name => PutPod(name, "new"));
        };

        await UpdateAsync();

        Assert.Equal(["cache-0-0", "cache-0-1", "cache-1-1", "cache-1-0"], _restarted);
    }

    [Theory]
    [InlineData("True", "RI4801")]
    [InlineData("False", "RI4671")]
    public async Task Update_ServerWithoutPersistenceIsUnreachable_KeepsItsPod(string isReady, string code)
    {
        _cluster.Objects["StatefulSet prod/cache-0"]["metadata"]!["annotations"] =
            new JsonObject { [DurabilityAnnotation.Key] = "none" };
        _cluster.Pod("cache-0-1")["status"]!["conditions"]![0]!["status"] = isReady;
        _cluster.Agent = (_, _) => new(AgentOutcome.Unavailable, "BUSY");

        var stopped = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync());

        Assert.StartsWith($"{code} cache-0-1: ", stopped.Message);
        Assert.Empty(_restarted);
    }

    [Fact]
    public async Task Update_PodIsNotReady_OnlyWaitsIfItsStatefulSetHasChanged()
    {
        await UpdateAsync();
        var set = _cluster.Objects["StatefulSet prod/cache-1"];
        set["status"]!["readyReplicas"] = 1;
        _cluster.WhyNotReady = value => new ReadinessException("no node takes the pod", [], isTimeout: false, value);
        Assert.False((await DiffAsync()).Changes);
        await UpdateAsync();

        set["metadata"]!["generation"] = 2L;
        set["status"]!["observedGeneration"] = 2L;

        Assert.True((await DiffAsync()).Changes);
        var stopped = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync());
        Assert.StartsWith("RI4670 cache: no node takes the pod", stopped.Message);
    }

    [Fact]
    public async Task Update_VolumesHaveGrown_ReplacesAPodThatWaitsForItsBackOff()
    {
        PutSet("cache-0", "old");
        PutSet("cache-1", "old");
        Crash("cache-1-0");

        await UpdateAsync();

        Assert.Equal(["cache-1-0"], _restarted);
    }

    [Fact]
    public async Task Update_ReplicaFallsBehindMeanwhile_RestartsItWithoutWaitingForIt()
    {
        _cluster.Deleted += pod =>
        {
            if (pod.Name == "cache-0-0")
                FallBehind("cache-1-1");
        };
        _cluster.WhyNotReady = value => PodDiagnosis.IsReady(value.As<V1Pod>())
            ? null : new ReadinessException("it is far behind", [], isTimeout: true, value);

        await UpdateAsync();

        Assert.Equal(["cache-0-0", "cache-1-1", "cache-0-1", "cache-1-0"], _restarted);
    }

    /// <summary>The next step may repair the replica, for example by moving slots to new shards.</summary>
    [Fact]
    public async Task Update_ChangedStatefulSetHasAReplicaThatIsFarBehind_DoesNotWaitForIt()
    {
        PutSet("cache-0", "old");
        PutSet("cache-1", "old");
        _cluster.Objects["StatefulSet prod/cache-1"]["status"]!["readyReplicas"] = 1;
        _cluster.WhyNotReady = value => new ReadinessException("it is far behind", [], isTimeout: true, value);
        FallBehind("cache-1-1");

        await UpdateAsync();

        Assert.Empty(_restarted);
    }

    private void FallBehind(string replica)
    {
        _cluster.Pod(replica)["status"]!["conditions"]![0]!["status"] = "False";
        _cluster.Agent = (pod, _) => FakeKubernetes.Reporting(Answer(pod)) with
        {
            Status = new(pod != replica, "") { IsFarBehind = pod == replica },
        };
    }

    private void Crash(string pod)
    {
        _cluster.RecordCrash(pod);
        var status = _cluster.Objects[$"Pod prod/{pod}"]["status"]!;
        status["conditions"]![0]!["status"] = "False";
        status["containerStatuses"]![0]!["state"] = JsonNode.Parse("""{"waiting":{"reason":"CrashLoopBackOff"}}""");
    }
}
