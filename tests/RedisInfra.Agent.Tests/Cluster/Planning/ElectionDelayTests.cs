using RedisInfra.Agent.Cluster.Planning;

namespace RedisInfra.Agent.Tests.Cluster.Planning;

/// <summary>A replica in a cluster with three masters, and a node timeout of 15 s.</summary>
public sealed class ElectionDelayTests
{
    private const long Start = 1_000_000;

    private ElectionDelay _delay = ElectionDelay.None;

    [Fact]
    public void Next_OnlyItsMasterIsDead_NeverDelays() => Assert.False(IsOnAt(20, masterSilence: 20));

    [Fact]
    public void Next_TheMasterStaysAway_EndsAfterTheNodeTimeout()
    {
        Assert.True(IsOnAt(0, masterSilence: 3, otherSilence: 3));
        Assert.True(IsOnAt(17, masterSilence: 20));
        Assert.False(IsOnAt(18, masterSilence: 21));
    }

    [Fact]
    public void Next_TheMasterHasReturned_LastsUntilItIsCopiedAndNotFlagged()
    {
        Assert.True(IsOnAt(0, masterSilence: 3, otherSilence: 3));
        Assert.True(IsOnAt(600));
        Assert.True(IsOnAt(630, hasLink: true));
        Assert.False(IsOnAt(631, hasLink: true, isFlagged: false));
    }

    [Fact]
    public void Next_TheCopiedMasterStaysFlagged_Ends()
    {
        Assert.True(IsOnAt(0, masterSilence: 3, otherSilence: 3));
        Assert.False(IsOnAt(46, hasLink: true));
    }

    [Fact]
    public void Next_AnotherMasterIsOftenSlow_IsNotRenewed()
    {
        Assert.True(IsOnAt(0, masterSilence: 3, otherSilence: 3));
        Assert.True(IsOnAt(1, masterSilence: 4));
        Assert.True(IsOnAt(10, masterSilence: 13, otherSilence: 3));
        Assert.False(IsOnAt(20, masterSilence: 23, otherSilence: 3));
    }

    [Fact]
    public void Next_TheReplicaStartsBeforeItsMaster_LastsUntilTheMasterIsNotFlagged()
    {
        Assert.False(IsOnAt(0, masterSilence: 3, isFlagged: false, hasRestarted: true));
        Assert.True(IsOnAt(40, masterSilence: 43, hasRestarted: true));
        Assert.True(IsOnAt(41, hasLink: true));
        Assert.False(IsOnAt(46, hasLink: true, isFlagged: false));
    }

    private static string Id(char digit) => new(digit, 40);

    /// <summary>All times are in seconds. A silence is the age of an unanswered ping.</summary>
    private bool IsOnAt(
        int time, int masterSilence = 0, int otherSilence = 0, bool hasLink = false, bool isFlagged = true,
        bool hasRestarted = false)
    {
        var now = Start + (time * 1_000);
        var flags = isFlagged ? "master,fail" : "master";
        var known = NodeTable.Parse($"""
            {Id('a')} 10.0.0.1:6379@16379 myself,slave {Id('b')} 0 0 1 connected
            {Id('b')} 10.0.0.2:6379@16379 {flags} - {PingSent(masterSilence)} 1 1 connected 0-99
            {Id('c')} 10.0.0.3:6379@16379 master - {PingSent(otherSilence)} 1 2 connected 100-199
            {Id('d')} 10.0.0.4:6379@16379 master - 0 1 3 connected 200-16383
            """);
        _delay = _delay.Next(known, hasLink, hasRestarted, TimeSpan.FromSeconds(15), now);
        return _delay.IsOn;

        long PingSent(int silence) => silence == 0 ? 0 : now - (silence * 1_000);
    }
}
