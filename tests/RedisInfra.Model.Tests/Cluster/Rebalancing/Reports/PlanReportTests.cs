using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Rebalancing.Reports;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Tests.Cluster.Rebalancing.Reports;

public sealed class PlanReportTests
{
    [Fact]
    public void Lines_APlan_SayWhatMovesWhereWhyAndForHowLong() => Assert.Equal("""
        2,048 slots with 20,480 keys, ~2.0 MiB, in 2 moves, about 1 s (SETSLOT and MIGRATE)
          a-0 -> d-0  2,047 slots  20,470 keys  ~2.0 MiB  0-2046: a-0 has too many
          b-0 -> d-0       1 slot      10 keys   ~1000 B  7000: b-0 has too many
        functions are copied from a-0 to d-0 first
        cluster-allow-replica-migration is no during the move, so that masters without slots stay masters: b-0
        warning: RI9999 here: It happened. It is odd. Look at it.
        """, string.Join('\n', PlanText.Lines(Plan())));

    [Fact]
    public void Lines_APlanWithData_ShowTheFillOfEachShard()
    {
        var plan = new RebalanceResult.Steps(Plan().Plan with
        {
            Fill = [new("a-0", 5461, 3414, 3_000_000, 953_000, 4_000_000), new("d-0", 0, 2048, 0, 2_048_000, 0)],
        });

        var lines = PlanText.Lines(plan);

        Assert.EndsWith("the fullest shard holds ~2.9 MiB (75 %) before, and ~2.0 MiB after", lines[0]);
        Assert.Equal("""
            fill before -> after (memory of keys, and % of maxmemory; ~ marks an estimate):
              a-0  ~2.9 MiB (75 %) -> ~930.7 KiB (24 %)   5,461 -> 3,414 slots
              d-0              0 B ->          ~2.0 MiB       0 -> 2,048 slots
            """, string.Join('\n', lines[3..6]));
    }

    [Fact]
    public void Lines_OpenSlots_ToldTogetherByTheirEvidence() => Assert.Equal("""
        a stopped move left slots open; they are finished first, then the rest is planned
          slots 100 are closed at a-0: b-0 holds no key of it
          slots 7-9 continue moving from a-0 to b-0: it is open at both ends
        """, string.Join('\n', PlanText.Lines(Resume())));

    [Fact]
    public void Lines_Refused_NameEveryReason()
    {
        var refused = new RebalanceResult.Refused([Finding("RI3201"), Finding("RI3011")]);

        Assert.Equal(3, PlanText.Lines(refused).Length);
    }

    [Fact]
    public void Lines_NotReady_SayWhatIsWaitedFor()
    {
        var wait = new RebalanceResult.NotReady("a-0 loads its data");

        Assert.Equal("no plan yet: a-0 loads its data", Assert.Single(PlanText.Lines(wait)));
    }

    [Fact]
    public void Lines_Balanced_SaySo()
    {
        var balanced = new RebalanceResult.Balanced();

        Assert.Equal(PlanFormatter.Balanced, Assert.Single(PlanText.Lines(balanced)));
    }

    [Fact]
    public void Lines_108Moves_ShowTheTenLargest()
    {
        var receiver = Member("new-0", 108);
        var moves = Enumerable.Range(0, 108).Select(i => new SlotMove(
            Member($"a-{i}", i), receiver, SlotSet.Parse($"{i}"), i, 10 * i, "it has too many"));
        var plan = new RebalanceResult.Steps(
            new RebalancePlan([.. moves], [], MigrationMethod.Windows, []));

        var lines = PlanText.Lines(plan, details: "see the file");

        Assert.Equal(12, lines.Length);
        Assert.StartsWith("  a-107 -> new-0 ", lines[1], StringComparison.Ordinal);
        Assert.Equal("  98 other moves  98 slots  4,753 keys  ~46.4 KiB  see the file", lines[^1]);
    }

    private static RebalanceResult.Steps Plan()
    {
        var (a, b, d) = (Member("a-0", 0), Member("b-0", 1), Member("d-0", 3));
        return new RebalanceResult.Steps(new RebalancePlan(
            [
                new SlotMove(a, d, SlotSet.Parse("0-2046"), 20_470, 2_047_000, "a-0 has too many"),
                new SlotMove(b, d, SlotSet.Parse("7000"), 10, 1000, "b-0 has too many"),
            ],
            [new FunctionCopy(a, d)], MigrationMethod.Windows,
            [Finding("RI9999") with { Severity = Severity.Warning }])
        {
            KeepRole = [b],
        });
    }

    private static RebalanceResult.Resume Resume()
    {
        var (a, b) = (Member("a-0", 0), Member("b-0", 1));
        return new RebalanceResult.Resume(
        [
            new OpenSlotStep.Close(100, a, "b-0 holds no key of it"),
            .. new[] { 7, 8, 9 }.Select(slot => new OpenSlotStep.Finish(slot, a, b, "it is open at both ends")),
        ]);
    }

    private static Diagnostic Finding(string code) =>
        new DiagnosticDescriptor(code, "It happened.", "It is odd.", "Look at it.").At("here");

    private static Member Member(string name, int shard) => new(name, shard, 0, "127.0.0.1", 7000 + shard);
}
