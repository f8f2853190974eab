using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Placement;
using RedisInfra.Contract.Pods;
using Xunit.Abstractions;

namespace RedisInfra.Agent.Tests.Placement;

/// <summary>
/// Nodes are drained, die and are cut off, while updates and backups hold the roles. In every run, drains lose no
/// write, agents only spread masters under their conditions, and afterwards the cluster survives a node or a zone if
/// any choice of masters could.
/// </summary>
[Trait("Category", "Default")]
public sealed class SpreadSimulationTests(ITestOutputHelper output)
{
    private const int Minute = 60_000;

    private static readonly Traffic[] s_cuts =
        [Traffic.Peers, Traffic.Inbound, Traffic.Outbound, Traffic.Dns, Traffic.ApiServer, Traffic.All];

    [Fact]
    public void Agents_AFewSeeds_SpreadTheMastersSafely() => Seeds.AllPass(0, 30, seed => Run(new(seed)));

    [Fact]
    [Trait("Category", "Soak")]
    public void Agents_ManySeeds_SpreadTheMastersSafely() => Seeds.ManyPass(seed => Run(new(seed)));

    [Fact]
    public void Replay_OneSeed_HasTheSameTrace() =>
        Seeds.Replay(output, (seed, trace) => Run(new(seed) { Trace = trace }));

    [Fact]
    public void Simulation_WithoutSpreading_FindsTheOutage() => FindsWithoutFile("stops the cluster", PodLayout.Zones);

    [Fact]
    public void Simulation_WhenHoldsAreForgotten_FindsTheSwitchover() =>
        FindsWithoutFile("although the roles are held", "roles-held-until");

    [Fact]
    public void Agents_WithUnknownZones_SpreadTheMastersOverTheNodes() => Seeds.AllPass(0, 30, seed =>
    {
        var world = new ClusterWorld(seed);
        world.Members.ForEach(member => ClusterWorld.MountZones(member, nodes: []));
        world.Recover();
        Drain(world, world.Pick(world.Nodes));

        var isSpread = world.PassUntil(() => world.IsAtRest && IsSafe(), 30 * Minute);

        Assert.Equal(world.Referee.CouldBeSafe(FailureDomainKind.Node), isSpread);

        bool IsSafe() => SpreadReferee.IsSafe(world.Masters, FailureDomainKind.Node);
    });

    private static void FindsWithoutFile(string text, string name)
    {
        var deception = new Deception { File = file => file.Name == name ? null : file };
        Seeds.OneFailsWith(text, seed => Run(new(seed) { Deception = deception }));
    }

    private static void Run(ClusterWorld world)
    {
        world.Members.ForEach(member => ClusterWorld.MountZones(member, world.Nodes));
        world.Recover();
        world.ForgetLostWrites();

        // Agents make their first switchover after 150 s, so some faults hit it.
        world.Pass(world.OneIn(3) ? world.Between(145_000, 155_000) : 0);
        for (var drains = world.Between(0, 3); drains > 0; drains--)
            Drain(world, world.Pick(world.Nodes));
        world.RequireAllWrites();

        for (var faults = world.Between(0, 3); faults > 0; faults--)
        {
            Fault(world, PickDomain(world), world.Between(1_000, world.OneIn(5) ? 4 * Minute : 40_000));
            world.Pass(world.Between(0, 10_000));
        }

        world.Recover();
        world.ForgetLostWrites();
        var isCrowded = !SpreadReferee.IsSafe(world.Masters, FailureDomainKind.Zone);
        if (isCrowded && world.Referee.CouldBeSafe(FailureDomainKind.Node) && world.OneIn(2))
            Obstruct(world, world.Between(3 * Minute, 5 * Minute));
        RequireSurvival(world);
    }

    private static FailureDomain PickDomain(ClusterWorld world) =>
        world.Pick(world.Nodes).DomainOf(world.OneIn(3) ? FailureDomainKind.Zone : FailureDomainKind.Node);

    /// <summary>The budgets allow all evictions at once, because no shard has two members on a node.</summary>
    private static void Drain(ClusterWorld world, Place node)
    {
        world.Recover();
        world.Log($"{node.Node} is drained");
        world.Disturb();
        var upgradeTime = world.Between(2_000, 30_000);
        foreach (var member in world.Members.Where(member => member.Place == node))
        {
            var taken = world.Members.Where(other => other.Shard == member.Shard).Select(other => other.Place);
            var free = world.Nodes.Except(taken).ToList();
            member.NextPlace = member.IsPinned || free.Count == 0 ? null : world.Pick(free);
            member.NextDowntime = member.NextPlace is null ? upgradeTime : world.Between(500, 4_000);
            member.Delete();
        }

        world.Recover();
    }

    private static void Fault(ClusterWorld world, FailureDomain domain, int duration)
    {
        world.Disturb(duration);
        if (world.OneIn(2))
        {
            world.Datacenter.PowerOff(domain, duration);
            return;
        }

        var traffic = world.Pick(s_cuts);
        world.Datacenter.CutOff(domain, traffic, duration);
        var inside = world.Datacenter.PodsIn(domain).Count;
        if (traffic.HasFlag(Traffic.Peers) && inside > 0 && inside < world.Members.Count)
            world.Referee.Forbid($"{domain} is cut off", duration);
    }

    /// <summary>Something that must keep the agents from acting, although all members are healthy.</summary>
    private static void Obstruct(ClusterWorld world, int duration)
    {
        var member = world.Pick(world.Members);
        var ordersBefore = world.Referee.Orders;
        var kind = world.Between(0, 5);
        world.Log($"obstacle {kind} at {member.Host} for {duration} ms");
        switch (kind)
        {
            case 0:
                var seconds = duration / 1_000;
                Hold(member, seconds);
                Hold(member, seconds: 1);
                world.Disturb();
                member.KillAgent(world.Between(0, 2_000));
                world.Referee.Forbid("the roles are held", seconds * 1_000);
                break;
            case 1:
                var client = world.OneIn(2)
                    ? $"name= user={BackupLayout.User}"
                    : $"name={HoldingClients.RunPrefix}1 user=redisinfra-provider";
                world.Members.ForEach(server => server.OtherClient = client);
                world.Referee.Forbid("a backup or a command runs", duration);
                break;
            case 2:
                world.Masters.Last().HasOpenSlot = true;
                world.Referee.Forbid("a slot is open", duration);
                break;
            case 3:
                member.FlushedKeys = member.IsMaster ? 0 : member.Writes;
                break;
            default:
                world.AreSwitchoversFailing = true;
                break;
        }

        world.Pass(duration);
        if (world.AreSwitchoversFailing && world.Referee.Orders > ordersBefore + 1)
            throw world.Fail("a failed switchover is repeated too soon");
        EndObstacles(world);
    }

    private static void Hold(ClusterMember member, int seconds) =>
        Assert.True(member.Agent!.Supervisor.AnswerAsync(new AgentCall.HoldRoles(seconds)).IsCompleted);

    private static void EndObstacles(ClusterWorld world)
    {
        world.AreSwitchoversFailing = false;
        foreach (var member in world.Members)
        {
            member.OtherClient = "name= user=default";
            member.HasOpenSlot = false;
            if (member.FlushedKeys == 0)
                continue;

            // A flushed replica is repaired by a restart.
            world.Disturb();
            member.FlushedKeys = 0;
            member.Replace(world.Between(500, 4_000));
        }
    }

    /// <summary>After a calm time, powers off the node or zone with the most masters.</summary>
    private static void RequireSurvival(ClusterWorld world)
    {
        var kind = world.Referee.CouldBeSafe(FailureDomainKind.Zone) ? FailureDomainKind.Zone : FailureDomainKind.Node;
        if (!world.Referee.CouldBeSafe(kind))
            return;
        var isSpread = world.PassUntil(() => world.IsAtRest && SpreadReferee.IsSafe(world.Masters, kind), 30 * Minute);
        world.RequireAllWrites();

        var domain = world.Masters.CountBy(master => master.Place.DomainOf(kind)).MaxBy(count => count.Value).Key;
        var survivors = world.Members.Where(member => !domain.Contains(member.Place)).ToList();
        var shardsLeft = survivors.DistinctBy(member => member.Shard).Count();
        world.Disturb(10 * Minute);
        world.Datacenter.PowerOff(domain, 10 * Minute);
        var timeout = (2 * world.NodeTimeout) + 10_000;
        if (!world.PassUntil(() => world.Masters.DistinctBy(master => master.Shard).Count() == shardsLeft, timeout))
            throw world.Fail($"the loss of {domain} stops the cluster");
        if (!isSpread)
            throw world.Fail("the masters aren't spread");
    }
}
