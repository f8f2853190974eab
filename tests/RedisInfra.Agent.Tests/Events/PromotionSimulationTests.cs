using RedisInfra.Agent.Tests.Cluster;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Agent.Tests.Sentinel;
using RedisInfra.Contract.Events;

namespace RedisInfra.Agent.Tests.Events;

/// <summary>The agents of the remaining members tell a failover from a switchover.</summary>
public sealed class PromotionSimulationTests
{
    private const int SeedCount = 3;
    private const int Outage = 90_000;

    public static TheoryData<string, EventKind> Faults => new()
    {
        { "deleted", EventKind.Switchover }, { "crashed", EventKind.Failover }, { "vanished", EventKind.Failover },
    };

    [Theory]
    [MemberData(nameof(Faults))]
    public void Shard_LosesItsMaster_RecordsThePromotion(string fault, EventKind kind) =>
        Seeds.AllPass(0, SeedCount, seed =>
        {
            var world = new ShardWorld(seed);
            world.Start();
            world.Pass(20_000);
            Check(world, world.Members, world.Master!, fault, kind);
        });

    [Theory]
    [MemberData(nameof(Faults))]
    public void Set_LosesItsMaster_RecordsThePromotion(string fault, EventKind kind) =>
        Seeds.AllPass(0, SeedCount, seed =>
        {
            var world = new SetWorld(seed) { MayLoseWrites = true };
            world.Recover();
            world.Pass(20_000);
            Check(world, world.Members, world.Master!, fault, kind);
        });

    private static void Check(
        World world, IReadOnlyList<SimulatedPod> members, SimulatedPod master, string fault, EventKind kind)
    {
        Assert.Empty(PromotionsOf(members));
        Assert.NotNull(master.Agent!.Events.MasterSince);
        if (fault == "deleted")
            master.Delete();
        else if (fault == "crashed")
            master.Crash(Outage);
        else
            master.Replace(Outage, losesVolume: true);

        world.Pass(Outage - 1_000);

        var found = PromotionsOf(members);
        if (found is not [var only] || only.Kind != kind || !only.Reason.Contains($"replaced {master.Host} "))
            throw world.Fail($"a master has {fault}, and the agents have recorded: {string.Join("; ", found)}");
    }

    private static List<PodEvent> PromotionsOf(IEnumerable<SimulatedPod> members) =>
    [
        .. members.SelectMany(member => member.Agent?.Events.History.Events ?? [])
            .Where(entry => entry.Kind is EventKind.Failover or EventKind.Switchover),
    ];
}
