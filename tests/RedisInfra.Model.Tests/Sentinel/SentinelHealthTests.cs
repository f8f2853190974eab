using System.Collections.Immutable;
using RedisInfra.Model.Sentinel;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Tests.Sentinel;

public class SentinelHealthTests
{
    private static readonly ObservedServer[] s_servers =
    [
        new("m:1") { RunId = "m", IsMaster = true, ReplicationId = "h", Offset = 9 },
        new("a:1") { RunId = "a", Follows = "m:1", ReplicationId = "h", IsLinkUp = true, Offset = 9 },
        new("b:1") { RunId = "b", Follows = "m:1", ReplicationId = "h", IsLinkUp = true, Offset = 9, Priority = 10 },
    ];

    [Fact]
    public void Check_AllAgree_FindsNothing()
    {
        Assert.Empty(SentinelHealth.Check(Set()));
    }

    [Fact]
    public void Check_TwoMastersOrTwoNames_SaysThatItIsUnclear()
    {
        var two = Set() with { Servers = [s_servers[0], s_servers[1] with { IsMaster = true }, s_servers[2]] };
        var split = Set();
        split = split with { Sentinels = split.Sentinels.SetItem(0, split.Sentinels[0] with { Master = "a:1" }) };

        Assert.Contains("RI3504", Codes(SentinelHealth.Check(two)));
        Assert.Contains("RI3503", Codes(SentinelHealth.Check(split)));
    }

    [Theory]
    [InlineData(2, 3, "The Sentinels have the quorums 2 and 3.")]
    [InlineData(4, 4, "The quorum is 4, and the set has only 3 Sentinels.")]
    public void Check_QuorumsDifferOrAreTooHigh_SaysSo(int first, int others, string text)
    {
        var sentinels = Set().Sentinels.Select((sentinel, i) => sentinel with { Quorum = i == 0 ? first : others });
        var set = Set() with { Sentinels = [.. sentinels] };

        var finding = Assert.Single(SentinelHealth.Check(set));

        Assert.Equal(("RI3505", text), (finding.Code, finding.Text));
    }

    [Fact]
    public void Check_TwoSentinels_AreTooFew()
    {
        var set = Set() with { Sentinels = [Sentinel(0), Sentinel(1)] };

        Assert.Contains("RI3506", Codes(SentinelHealth.Check(set)));
    }

    [Fact]
    public void Check_ASentinelCannotReachItsQuorum_SaysSo()
    {
        var cutOff = Sentinel(0) with { QuorumProblem = "NOQUORUM" };
        var set = Set() with { Sentinels = [cutOff, Sentinel(1), Sentinel(2)] };

        Assert.Equal(["RI3511"], Codes(SentinelHealth.Check(set)));
    }

    [Theory]
    [InlineData(1, 1, false)]
    [InlineData(1, 4, false)]
    [InlineData(3, 4, true)]
    public void Check_PeersAreUnreachableButNotYetDown_FindsNoQuorumIfTooFewAnswer(
        int firstSeconds, int secondSeconds, bool lacksQuorum)
    {
        var first = Known(1) with { Silence = TimeSpan.FromSeconds(firstSeconds) };
        var second = Known(2) with { Silence = TimeSpan.FromSeconds(secondSeconds) };
        var restartedFirst = Sentinel(0) with { Sentinels = [first, second] };
        var set = Set() with { Sentinels = [restartedFirst, Sentinel(1), Sentinel(2)] };

        Assert.Equal(lacksQuorum ? ["RI3511"] : [], Codes(SentinelHealth.Check(set)));
    }

    [Fact]
    public void Check_AReplicaHasNoLink_SaysSo()
    {
        var set = Set() with { Servers = [s_servers[0], s_servers[1] with { IsLinkUp = false }, s_servers[2]] };

        Assert.Equal(["RI3510"], Codes(SentinelHealth.Check(set)));
    }

    [Fact]
    public void Find_ASentinelIsGone_IsStaleOnlyWhenItIsDownForAll()
    {
        var gone = Gone(downFor: 2);
        var cutOff = Gone(downFor: 1);

        var stale = Assert.Single(StaleInstances.Find(gone));
        Assert.Equal(("s2:2", true), (stale.Endpoint, stale.IsSentinel));
        Assert.Equal("s0:2 s1:2", string.Join(" ", stale.KnownBy));
        Assert.Contains("RI3507", Codes(SentinelHealth.Check(gone)));
        Assert.Empty(StaleInstances.Find(cutOff));
        Assert.Contains("RI3540", Codes(SentinelHealth.Check(cutOff)));
    }

    private static ObservedSet Gone(int downFor)
    {
        var set = Set();
        return set with
        {
            Sentinels =
            [
                .. set.Sentinels.Take(2).Select((one, i) => one with
                {
                    Sentinels = [Known(1 - i), Known(2) with { Flags = i < downFor ? ["sentinel", "s_down"] : [] }],
                }),
                new ObservedSentinel("s2:2") { Problem = "no connection" },
            ],
        };
    }

    private static ObservedSet Set() => new("cache", [Sentinel(0), Sentinel(1), Sentinel(2)], [.. s_servers]);

    private static ObservedSentinel Sentinel(int index) => new($"s{index}:2")
    {
        Id = $"s{index}",
        IsWatching = true,
        Master = "m:1",
        MasterFlags = ["master"],
        Quorum = 2,
        Sentinels = [.. Enumerable.Range(0, 3).Where(other => other != index).Select(Known)],
        Replicas = [new KnownInstance("a:1", "a", ["slave"]), new KnownInstance("b:1", "b", ["slave"])],
    };

    private static KnownInstance Known(int index) => new($"s{index}:2", $"s{index}", ["sentinel"]);

    private static IEnumerable<string> Codes(ImmutableArray<Diagnostic> found) =>
        found.Select(one => one.Code);
}
