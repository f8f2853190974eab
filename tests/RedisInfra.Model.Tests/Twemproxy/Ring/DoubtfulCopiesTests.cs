using System.Collections.Immutable;
using RedisInfra.Model.Twemproxy.Ring;

namespace RedisInfra.Model.Tests.Twemproxy.Ring;

/// <summary>The markers of a move from server 0 to server 1 disagree.</summary>
public sealed class DoubtfulCopiesTests
{
    [Theory]
    [InlineData(10, 0, false, false)] // The receiver has restarted empty.
    [InlineData(10, 0, true, false)]
    [InlineData(10, 10, false, true)]
    [InlineData(10, 10, true, true)]
    [InlineData(0, 10, false, false)] // All keys have moved.
    [InlineData(0, 10, true, true)]
    public void HasDoubtfulCopies_OnlyIfTheKeysDoNotShowHowToGoOn(
        long atGiver, long atReceiver, bool isUndo, bool expected)
    {
        var none = ImmutableDictionary<(int From, int To), long>.Empty;
        var moves = atGiver == 0 ? none : none.Add((0, 1), atGiver);
        var load = new RingLoad(moves, [atGiver, atReceiver], [0, 0])
        {
            Misplaced = [MisplacedKeySample.None, new(atReceiver, [])],
        };

        Assert.Equal(expected, RingMoveStart.HasDoubtfulCopies(load, isUndo));
    }
}
