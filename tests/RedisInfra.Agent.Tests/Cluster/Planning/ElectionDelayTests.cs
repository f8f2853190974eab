using RedisInfra.Agent.Cluster.Planning;

namespace RedisInfra.Agent.Tests.Cluster.Planning;

/// <summary>A replica in a cluster with a node timeout of 15 s.</summary>
public sealed class ElectionDelayTests
{
    private const long Start = 1_000_000;

    private ElectionDelay? _delay;

    private static string Id => new('b', 40);

    [Fact]
    public void Next_TheReplicaCouldAlwaysStand_NeverDelays()
    {
        Assert.False(IsOnAt(20, masterSilence: 20));
        Assert.False(IsOnAt(21, hasLink: true));
    }

    [Fact]
    public void Next_TheReplicaIsClearedWhileItsMasterIsAway_EndsAtOnce()
    {
        Assert.True(IsOnAt(0, masterSilence: 20, mayStand: false));
        Assert.False(IsOnAt(1, masterSilence: 21));
    }

    [Fact]
    public void Next_TheMasterHasReturned_LastsUntilItIsNotFlagged()
    {
        Assert.True(IsOnAt(600, mayStand: false));
        Assert.True(IsOnAt(601));
        Assert.True(IsOnAt(630, hasLink: true));
        Assert.False(IsOnAt(631, hasLink: true, isFlagged: false));
    }

    [Fact]
    public void Next_TheCopiedMasterStaysFlagged_Ends()
    {
        Assert.True(IsOnAt(0, masterSilence: 3, mayStand: false));
        Assert.True(IsOnAt(45, hasLink: true));
        Assert.False(IsOnAt(46, hasLink: true));
    }

    /// <summary>All times are in seconds. A silence is the age of an unanswered ping.</summary>
    private bool IsOnAt(
        int time, int masterSilence = 0, bool hasLink = false, bool isFlagged = true, bool mayStand = true)
    {
        var now = Start + (time * 1_000);
        var flags = isFlagged ? "master,fail" : "master";
        var pingSent = masterSilence == 0 ? 0 : now - (masterSilence * 1_000);
        var known = NodeTable.Parse($"{Id} 10.0.0.2:6379@16379 {flags} - {pingSent} 1 1 connected 0-99");
        _delay = ElectionDelay.Next(
            _delay, known.Lines[0], mayStand, hasLink, TimeSpan.FromSeconds(15),
            DateTimeOffset.FromUnixTimeMilliseconds(now));
        return _delay is not null;
    }
}
