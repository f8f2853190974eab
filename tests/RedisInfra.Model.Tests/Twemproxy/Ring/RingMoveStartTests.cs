using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Tests.Twemproxy.Ring;

public sealed class RingMoveStartTests
{
    private const string Ours = "ours";

    [Theory]
    [InlineData(null, null, RingMovePhase.None)]
    [InlineData("copying", null, RingMovePhase.Copying)]
    [InlineData("copying", "stopping", RingMovePhase.Stopping)]
    [InlineData("switched", "stopping", RingMovePhase.Switched)]
    public void Of_Marks_TheHighestCounts(string? one, string? two, RingMovePhase expected) =>
        Assert.Equal(expected, RingMoveStart.Decide(Ours, Marks(Ours, one, two), isUndo: false, []).Phase);

    [Theory]
    [InlineData(null, null, false)]
    [InlineData("copying:1", "switched:1", false)]
    [InlineData("copying:1", null, true)]
    [InlineData("copying:1", "switched:2", true)]
    public void Of_NotesThatDoNotAgree_AreDoubtful(string? one, string? two, bool expected)
    {
        var begun = RingMoveStart.Decide(Ours, Marks(Ours, one, two), isUndo: false, []);

        Assert.Equal(expected, begun.IsDoubtful);
    }

    [Theory]
    [InlineData("copying:1", 1, true)]
    [InlineData("copying:1", 0, false)]
    [InlineData("stopping:1", 1, false)]
    public void Of_AReceiverIsBackBeforeTheEndOfTheCopy_IsDoubtful(string second, int receiver, bool expected) =>
        Assert.Equal(
            expected,
            RingMoveStart.Decide(Ours, Marks(Ours, "switched:1", second), isUndo: false, [receiver]).IsDoubtful);

    [Fact]
    public void Of_AnotherMove_RefusesAndNamesIt()
    {
        var refused = Assert.Throws<DiagnosticException>(
            () => RingMoveStart.Decide(Ours, Marks("other", "copying", null), isUndo: false, []));

        Assert.StartsWith("RI3444 servers s0: ", refused.Message);
        Assert.Contains("(other, copying)", refused.Message);
    }

    [Fact]
    public void Of_UndoOfWhatIsSwitched_Refuses()
    {
        var refused = Assert.Throws<DiagnosticException>(
            () => RingMoveStart.Decide(Ours, Marks(Ours, "copying", "switched"), isUndo: true, []));

        Assert.StartsWith("RI3446 servers s1: ", refused.Message);
    }

    private static ImmutableArray<(Member Server, RingMoveMarker? Mark)> Marks(
        string fingerprint, params string?[] phases) =>
    [
        .. phases.Select((phase, i) => (new Member($"s{i}", i, 0, "h", 1 + i),
            phase is null ? null : new RingMoveMarker(fingerprint, Enum.Parse<RingMovePhase>(phase.Split(':')[0], true),
                phase.Split(':')[^1]))),
    ];
}
