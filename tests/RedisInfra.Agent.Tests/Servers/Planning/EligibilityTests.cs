using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Tests.Servers.Planning;

/// <summary>A master and its replica, one step in each second. The master's offset also rises with its pings.</summary>
public sealed class EligibilityTests
{
    private const int PingBytes = 14;

    private OffsetHistory _master = new("");
    private Eligibility? _state;
    private int _second;
    private long _offset = 1_000;
    private long _changes;

    private DateTimeOffset Now => DateTimeOffset.UnixEpoch.AddSeconds(_second);

    private BarReason? Reason => _state!.Bar?.Reason;

    [Fact]
    public void Next_TheReplicaOnlyLacksPings_BarsNobody()
    {
        Repeat(15, () => Step(Linked(RunMaster(writes: true))));
        var offset = _offset;

        Repeat(60, () =>
        {
            RunMaster(writes: false);
            Step(Linked(offset));
        });

        Assert.Null(Reason);
    }

    [Fact]
    public void Next_TheMasterHangsWithWritesInItsBuffer_BarsNobody()
    {
        Repeat(15, () => Step(Linked(RunMaster(writes: true) - 500)));
        var replica = Linked(_offset - 500);

        Repeat(60, () => Step(replica with { SeenAt = Now, IsCurrent = false }));

        Assert.Null(Reason);
    }

    [Fact]
    public void Next_TheReplicaLacksAnOldWrite_IsBarredUntilItHasThatWrite()
    {
        Repeat(15, () => Step(Linked(RunMaster(writes: false))));
        var before = _offset;
        var after = RunMaster(writes: true);

        Repeat(12, () =>
        {
            RunMaster(writes: false);
            Step(Linked(before));
        });
        Assert.Equal(BarReason.Behind, Reason);
        Assert.Contains("are missing", _state!.ExplainWithAmount());

        Step(Linked(after), isAnswered: false);
        Assert.Null(Reason);
    }

    [Fact]
    public void Next_AFullSyncEndsAfterTheMastersDeath_CountsTheLastAnswer()
    {
        var snapshot = RunMaster(writes: true);
        Repeat(30, () =>
        {
            RunMaster(writes: true);
            Step(new("old", 5, Now));
        });
        Assert.Equal(BarReason.OtherHistory, Reason);

        Step(Linked(snapshot), isAnswered: false);

        Assert.Equal(BarReason.Behind, Reason);
    }

    [Fact]
    public void Next_TheMastersAgentHasJustRestarted_ClearsNobody()
    {
        Repeat(15, () =>
        {
            RunMaster(writes: true);
            Step(Linked(1_000));
        });

        _master = new("");
        RunMaster(writes: true);
        Step(Linked(1_000));

        Assert.Equal(BarReason.Behind, Reason);
    }

    [Theory]
    [InlineData(9, null)]
    [InlineData(12, BarReason.MissedMaster)]
    public void Next_OthersHeardTheMasterLonger_BarsAboveTheLimit(int longer, BarReason? expected)
    {
        Repeat(10, () => Step(Linked(1_000), isAnswered: false));
        var replica = Linked(1_000) with { IsCurrent = false };
        Repeat(40, () => Step(replica with { SeenAt = Now }, isAnswered: false));
        Assert.Equal(BarReason.CutOff, Reason);

        // What has waited in a buffer during the cut proves nothing.
        Step(Linked(2_000), isAnswered: false);
        Assert.Equal(BarReason.CutOff, Reason);
        Step(Linked(2_000), isAnswered: false, new(Now, TimeSpan.FromSeconds(42 - longer), HasQuorum: true));

        Assert.Equal(expected, Reason);
    }

    [Theory]
    [InlineData(true, BarReason.WrongMaster)]
    [InlineData(false, null)]
    public void Begin_ASavedVerdictAndAnotherHistory_OnlyLastsWithoutALink(bool wasNeverUp, BarReason? expected)
    {
        var replica = new ReplicaState("new", 0, Now) { WasNeverUp = wasNeverUp };
        _state = Eligibility.Begin(new(BarReason.WrongMaster, "stray", Now), replica);

        Step(replica, isAnswered: false);

        Assert.Equal(expected, Reason);
    }

    private static void Repeat(int seconds, Action step)
    {
        for (var second = 0; second < seconds; second++)
            step();
    }

    private ReplicaState Linked(long offset) =>
        new("id", offset, Now) { IsConnected = true, IsCurrent = true, ReadAt = Now };

    private long RunMaster(bool writes)
    {
        _offset += PingBytes + (writes ? 1_000 : 0);
        _changes += writes ? 1 : 0;
        var info = $"master_replid:id\nmaster_repl_offset:{_offset}\nrdb_changes_since_last_save:{_changes}";
        _master = _master.Add(InfoText.Parse(info), TimeSpan.FromSeconds(_second));
        return _offset;
    }

    private void Step(ReplicaState replica, bool isAnswered = true, Testimony? testimony = null)
    {
        var input = new ElectionInput(replica, Now)
        {
            Answer = isAnswered ? new(_master.Offsets, Now) : null,
            Testimony = testimony,
        };
        _state = (_state ?? Eligibility.Begin(saved: null, replica)).Next(input);
        _second++;
    }
}
