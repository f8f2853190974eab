using System.Text.Json.Nodes;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Placement;

namespace RedisInfra.Provider.Tests.Rollout;

/// <summary>Both members of shard 0 are on node-a, and cache-0-1 is their master.</summary>
public sealed partial class RolloutTests
{
    private const string CrowdedReplica = "cache-0-0";

    [Fact]
    public async Task Update_MembersShareANode_MovesTheReplica()
    {
        CrowdShard(scheduledTo: "node-b");

        await MoveAsync(preview: true);
        Assert.Contains(_engine.Lines, line => line.Message.Contains("cache-0-0 (node node-a has 2 of 2 pods)"));
        Assert.Empty(_restarted);

        await MoveAsync();
        await MoveAsync();
        Assert.Equal([CrowdedReplica], _restarted);
    }

    [Fact]
    public async Task Preview_ScaleInLeavesOnePodOnTheNode_NamesNoMove()
    {
        CrowdShard(scheduledTo: "node-b");

        await MoveAsync(preview: true, Shrinking("cache-0"));

        Assert.DoesNotContain(_engine.Lines, line => line.Message.StartsWith("restart to move"));
    }

    [Fact]
    public async Task Update_SchedulerPutsThePodBack_WarnsAndNeverTriesAgain()
    {
        CrowdShard(scheduledTo: "node-a");

        await MoveAsync();
        Assert.Contains(_engine.Lines, line => line.Message.StartsWith("RI5171"));

        var annotations = _cluster.Objects[$"Pod prod/{CrowdedReplica}"]["metadata"]!["annotations"]!;
        Assert.Equal("node-a", (string?)annotations[MovablePods.FailedMoveAnnotation]);
        await MoveAsync();
        Assert.Equal([CrowdedReplica], _restarted);
    }

    [Fact]
    public async Task Update_BudgetRefusesTheMove_WarnsAndGoesOn()
    {
        CrowdShard(scheduledTo: "node-b");
        _cluster.AllowsEvictions = false;

        await MoveAsync();

        Assert.Contains(_engine.Lines, line => line.Message.StartsWith($"RI5170 {CrowdedReplica}"));
        Assert.Empty(_restarted);
    }

    [Theory]
    [InlineData("cordoned")]
    [InlineData("local volume")]
    [InlineData("unready pod")]
    [InlineData("no link")]
    [InlineData("no permission")]
    public async Task Update_MoveIsNotPossibleOrSafe_RestartsNothing(string obstacle)
    {
        CrowdShard(scheduledTo: "node-b");
        if (obstacle == "cordoned")
            _cluster.Objects["Node /node-b"]["spec"] = new JsonObject { ["unschedulable"] = true };
        if (obstacle == "local volume")
            BindReplicaToItsNode();
        if (obstacle == "unready pod")
            _cluster.Pod("cache-1-1")["status"]!["conditions"] = new JsonArray();
        if (obstacle == "no link")
            _cluster.Agent = (pod, _) => FakeKubernetes.Reporting(Answer(pod));
        if (obstacle == "no permission")
            _cluster.Forbidden = ["Node"];

        await MoveAsync();

        Assert.Empty(_restarted);
    }

    private void CrowdShard(string scheduledTo)
    {
        _cluster.AddNode("node-a");
        _cluster.AddNode("node-b");

        foreach (var pod in (string[])["cache-0-0", "cache-0-1", "cache-1-0"])
            PutPodOn(pod, "node-a");
        PutPodOn("cache-1-1", "node-b");
        _cluster.Agent = (pod, _) => FakeKubernetes.Reporting($"{Answer(pod)}master_link_status:up\n");
        _cluster.Deleted += pod => PutPodOn(pod.Name, scheduledTo);
    }

    private void BindReplicaToItsNode()
    {
        _cluster.Objects[$"Pod prod/{CrowdedReplica}"]["spec"]!["volumes"] =
            JsonNode.Parse("""[{"name":"data","persistentVolumeClaim":{"claimName":"data"}}]""");
        _cluster.Objects["PersistentVolumeClaim prod/data"] = JsonNode.Parse("""
            {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"volumeName":"disk"}}
            """)!.AsObject();
        _cluster.Objects["PersistentVolume /disk"] = JsonNode.Parse("""
            {"apiVersion":"v1","kind":"PersistentVolume","metadata":{"name":"disk"},"spec":{"nodeAffinity":{"required":
            {"nodeSelectorTerms":[{"matchFields":[{"key":"metadata.name","operator":"In","values":["node-a"]}]}]}}}}
            """)!.AsObject();
    }

    private JsonObject PutPodOn(string name, string node)
    {
        PutPod(name, "new");
        var pod = _cluster.Objects[$"Pod prod/{name}"];
        pod["spec"]!["nodeName"] = node;
        return pod;
    }

    private Task MoveAsync(bool preview = false, RolloutSpec? spec = null)
    {
        PutAppliedDigest("cache-0", "same");
        PutAppliedDigest("cache-1", "same");
        var inputs = Inputs("same", (spec ?? s_spec) with { Moves = MovedPods.Shards });
        return _provider.Update(
            new UpdateRequest(s_urn, "prod/cache", inputs, inputs, TimeSpan.Zero, [], preview, inputs),
            CancellationToken.None);
    }
}
