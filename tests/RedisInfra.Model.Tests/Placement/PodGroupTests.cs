using System.Collections.Immutable;
using RedisInfra.Contract.Placement;
using RedisInfra.Model.Placement;

namespace RedisInfra.Model.Tests.Placement;

/// <summary>
/// Pods are written as their nodes, a master first, and the node "a1" is in zone "a". An expectation lists the nodes
/// and zones whose failure the group doesn't survive.
/// </summary>
public sealed class PodGroupTests
{
    [Theory]
    [InlineData("a1 b1, b1 c1, c1 a1", "")]
    [InlineData("a1 b1, a1 c1, b1 c1", "a1 Stops, a Stops")]
    [InlineData("a1 b1, a2 c1, b1 c1", "a Stops")]
    [InlineData("a1 a2, b1 c1, c1 b1", "a DataUnavailable")]
    [InlineData("a1 b1, b1 c1, c1 a1, a2 b1", "a Stops")]
    [InlineData("a1 b1, b1 c1, c1 a1, a1 b1, b1 c1", "")]
    public void WhatIfFails_Cluster_NeedsMostMastersAndACopyOfEachShard(string layout, string expected) =>
        Assert.Equal(expected, Outages(Cluster(layout)));

    [Fact]
    public void WhatIfFails_ReplicaThatIsNeverPromoted_Stops()
    {
        var cluster = Cluster("a1 b2, b1 c1, c1 a1") with { NeverPromoted = ["pod-1-b2"] };

        Assert.Equal("a1 Stops, a Stops", Outages(cluster));
    }

    [Theory]
    [InlineData("a1 b1", "a1 b1 c1", 2, 0, "")]
    // The master and most Sentinels fail together.
    [InlineData("a1 b1", "a1 a1 c1", 2, 0, "a1 Stops, a Stops")]
    // The master is fenced if a replica fails with most Sentinels, but not if they fail alone.
    [InlineData("a1 b1", "b1 b1 c1", 2, 0, "b1 Stops, b Stops")]
    [InlineData("a1 b1", "a1 c1 c1", 2, 0, "")]
    [InlineData("a1 b1", "c1 c1 c1", 2, 0, "c1 Stops, c Stops")]
    [InlineData("a1 b1", "a1 b1 c1", 3, 0, "a1 Stops, a Stops")]
    [InlineData("a1 b1 c1", "a1 b1 c1", 2, 1, "")]
    [InlineData("a1 b1 b2", "a1 b1 c1", 2, 1, "b Stops")]
    [InlineData("a1 a2", "a1 b1 c1", 2, 0, "a DataUnavailable")]
    public void WhatIfFails_SentinelSet_NeedsAFailoverAndNoFence(
        string members, string sentinels, int quorum, int minReplicas, string expected)
    {
        var set = new PodGroup.SentinelSet(Shard(members), Pods(sentinels), quorum);

        Assert.Equal(expected, Outages(set with { MinReplicasToWrite = minReplicas }));
    }

    [Theory]
    [InlineData("a1 b1 c1", "")]
    [InlineData("a1 a2 b1 c1", "a Stops")]
    [InlineData("a1", "a1 DataUnavailable, a DataUnavailable")]
    public void WhatIfFails_Ensemble_NeedsMostVoters(string voters, string expected) =>
        Assert.Equal(expected, Outages(new PodGroup.Ensemble(Pods(voters))));

    [Theory]
    [InlineData("a1 b1", "")]
    [InlineData("a1 a2", "a Stops")]
    public void WhatIfFails_Proxies_NeedsOneOfThem(string proxies, string expected) =>
        Assert.Equal(expected, Outages(new PodGroup.Proxies(Pods(proxies))));

    [Fact]
    public void WhatIfFails_EphemeralServerWithoutReplica_LosesData()
    {
        var server = new PodGroup.SingleServers(Pods("a1")) { IsEphemeral = true };

        Assert.Equal("a1 LosesData, a LosesData", Outages(server));
    }

    [Theory]
    [InlineData(3, 1, false)]
    [InlineData(3, 2, false)]
    [InlineData(3, 3, true)]
    [InlineData(4, 3, false)]
    [InlineData(4, 4, true)]
    [InlineData(5, 3, true)]
    [InlineData(500, 2, false)]
    [InlineData(500, 3, true)]
    public void CanBeSafeIn_Cluster_IfNoDomainNeedsHalfOfTheMasters(int shards, int domains, bool isSafe)
    {
        var cluster = new DeclaredGroup(GroupKind.RedisCluster, Workload: null, shards, Copies: 2);

        Assert.Equal(isSafe, cluster.CanBeSafeIn(domains));
    }

    private static PodGroup.RedisCluster Cluster(string layout)
    {
        ImmutableArray<PlacedShard> shards = [.. layout.Split(", ").Select(Shard)];
        return new PodGroup.RedisCluster(shards);
    }

    private static PlacedShard Shard(string nodes)
    {
        var pods = Pods(nodes);
        return new PlacedShard(pods[0], pods.RemoveAt(0));
    }

    private static ImmutableArray<PlacedPod> Pods(string nodes) =>
        [.. nodes.Split(' ').Select((node, index) => new PlacedPod($"pod-{index}-{node}", new Place(node, node[..1])))];

    private static string Outages(PodGroup group)
    {
        var domains = group.Domains(FailureDomainKind.Node).Concat(group.Domains(FailureDomainKind.Zone));
        var outages = domains.Select(group.WhatIfFails).OfType<Outage>();
        return string.Join(", ", outages.Select(outage => $"{outage.Domain.Name} {outage.Outcome}"));
    }
}
