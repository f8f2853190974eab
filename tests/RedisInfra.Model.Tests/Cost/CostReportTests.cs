using RedisInfra.Model.Cost;

namespace RedisInfra.Model.Tests.Cost;

public sealed class CostReportTests
{
    private const long Mi = 1 << 20;
    private const long Gi = 1 << 30;

    [Fact]
    public void Message_NewDeployment_HasTheTotals() => Assert.Equal(
        "Cost and capacity: 6 pods, 3 shards, 300.0 MiB for data, 1.56 CPU, 3.0 GiB of memory, 6 PVCs, "
        + "6.0 GiB in PVCs.",
        $"{new FootprintChange(null, Cluster(3), [])}");

    [Fact]
    public void Message_UnknownAmounts_NamesThem() => Assert.Equal(
        "1 pod, CPU not known yet, memory not known yet", $"{Totals.OfPods(1, requests: null)}");

    [Fact]
    public void Message_ChangeThatRoundingHides_HasTheDifference() => Assert.Equal(
        "1 PVC, 100.0 GiB (+16.0 MiB) in PVCs",
        $"{new TotalsChange(Totals.OfPvcs(1, 100 * Gi), Totals.OfPvcs(1, (100 * Gi) + (16 * Mi)))}");

    [Theory]
    [InlineData(true, true, 8)]
    [InlineData(false, true, 8)]
    [InlineData(true, false, 6)]
    public void Pvcs_ScaleIn_FollowTheNewRetentionPolicy(bool wasRetained, bool isRetained, int pvcs)
    {
        var change = new FootprintChange(Cluster(4, isRetained: wasRetained), Cluster(3, isRetained: isRetained), []);

        Assert.Equal((8, pvcs), (change.Totals.Before!.Pvcs, change.Totals.After.Pvcs));
    }

    [Fact]
    public void Pvcs_MoreShardsWithFewerReplicas_CountKeptAndNewOnes() =>
        Assert.Equal(8 + 3, new FootprintChange(Cluster(3, members: 3), Cluster(4), []).Totals.After.Pvcs);

    [Fact]
    public void Pvcs_KeptEarlier_CountUntilTheyAreUsedAgain()
    {
        var scaleIn = new FootprintChange(Cluster(4), Cluster(3), []);
        var unchanged = new FootprintChange(Cluster(3), Cluster(3), scaleIn.ToRecord);
        var scaleOut = new FootprintChange(Cluster(3), Cluster(4), unchanged.ToRecord);
        var later = new FootprintChange(Cluster(4), Cluster(4), scaleOut.ToRecord);

        foreach (var change in new[] { scaleIn, unchanged, scaleOut, later })
        {
            Assert.Equal((8, 8), (change.Totals.Before!.Pvcs, change.Totals.After.Pvcs));
            // The command line only has the new record.
            Assert.Equal(change.Totals, (change with { Recorded = change.ToRecord }).Totals);
        }

        Assert.False(unchanged.HasChanges);
        Assert.Empty(later.ToRecord);
    }

    [Theory]
    [InlineData(true, 8)]
    [InlineData(false, 0)]
    public void Pvcs_DeploymentIsRemoved_FollowItsRetentionPolicy(bool isRetained, int pvcs)
    {
        var keptEarlier = new FootprintChange(Cluster(4), Cluster(3), []).ToRecord;

        var change = new FootprintChange(Cluster(3, isRetained: isRetained), Footprint.None, keptEarlier);

        Assert.Equal(Totals.OfPvcs(pvcs, Gi), change.Totals.After);
    }

    [Fact]
    public void ToText_SeveralDeployments_HasTheChangedOnesAndTheStack()
    {
        var ensemble = new Footprint(Totals.OfPods(3, new Room(100, Gi)));
        var report = new CostReport(
        [
            new("orders", new(Cluster(4), Cluster(3), [])), new("same", new(Cluster(3), Cluster(3), [])),
            new("locks", new(null, ensemble, [])),
        ]);

        Assert.Equal(
    """

    Cost and capacity (CPU and memory are requests):
        deployment   pods      shards  room for data           CPU           memory              PVCs  size of PVCs
        locks        3         -       -                       0.3           3.0 GiB             -     -
        orders       8 -> 6    4 -> 3  400.0 MiB -> 300.0 MiB  2.08 -> 1.56  4.0 GiB -> 3.0 GiB  8     8.0 GiB
        1 unchanged  6         3       300.0 MiB               1.56          3.0 GiB             6     6.0 GiB
        whole stack  14 -> 15  7 -> 6  700.0 MiB -> 600.0 MiB  3.64 -> 3.42  7.0 GiB -> 9.0 GiB  14    14.0 GiB
        orders: The PVCs of removed servers are kept, so they still count: 2 PVCs with 2.0 GiB.

    """,
            report.ToText());
    }

    [Fact]
    public void ToMarkdown_BackupsAreAdded_HasTheJobsBelowTheTable()
    {
        var before = new Footprint(Totals.OfPods(1, new Room(100, Gi)));
        var after = before with { Backup = Totals.OfPods(1, new Room(200, 64 * Mi)) };

        Assert.Equal(
            """

            Cost and capacity (CPU and memory are requests):

            | deployment | pods | CPU | memory |
            |---|---|---|---|
            | cache | 1 | 0.1 | 1.0 GiB |

            - cache: While it runs, a backup adds 1 pod, 0.2 CPU, 64.0 MiB of memory.

            """,
            new CostReport([new("cache", new(before, after, []))]).ToMarkdown());
    }

    [Fact]
    public void ToText_NarrowTerminal_ContinuesInASecondTable() => Assert.EndsWith(
        """
            deployment  pods    shards  room for data           CPU
            orders      6 -> 8  3 -> 4  300.0 MiB -> 400.0 MiB  1.56 -> 2.08
            deployment  memory              PVCs    size of PVCs
            orders      3.0 GiB -> 4.0 GiB  6 -> 8  6.0 GiB -> 8.0 GiB

        """,
        new CostReport([new("orders", new(Cluster(3), Cluster(4), []))]).ToText(width: 80));

    [Fact]
    public void ToText_NothingChanges_IsOneLine() => Assert.Equal(
        $"\nCost and capacity stay the same: {Cluster(3).Totals}.\n",
        new CostReport([new("orders", new(Cluster(3), Cluster(3), []))]).ToText());

    [Fact]
    public void ToText_NoDeployments_IsEmpty() => Assert.Equal("", new CostReport([]).ToText());

    private static Footprint Cluster(int shards, int members = 2, bool isRetained = true)
    {
        var names = Enumerable.Range(0, shards * members).Select(pod => $"data-{pod / members}-{pod % members}");
        var pvcs = new PvcGroup("data", [.. names], isRetained) { Bytes = Gi };
        var pods = Totals.OfPods(shards * members, new Room(260, 512 * Mi));
        return new Footprint(Totals.Sum([pods, Totals.OfShards(shards, 100 * Mi), pvcs.Totals])) { DataPvcs = [pvcs] };
    }
}
