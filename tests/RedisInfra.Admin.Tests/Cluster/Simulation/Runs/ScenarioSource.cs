using System.Collections.Immutable;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Tests.Cluster.Simulation.Engine;
using RedisInfra.Admin.Tests.Cluster.Simulation.Faults;
using RedisInfra.Admin.Tests.Cluster.Simulation.Nodes;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Tests.Cluster.Simulation.Runs;

/// <summary>
/// Draws scenarios. Few slots have to move in each (tens, of 16384), so that a run takes milliseconds: new shards and
/// leaving ones are small, and all others own nearly their part.
/// </summary>
internal sealed class ScenarioSource(SeededRandom random)
{
    private const int FirstPort = 6379;
    private const int MostMembers = 20;
    private const int MostLeaving = 4;

    private static readonly ScenarioKind[] s_kinds =
    [
        .. Enumerable.Repeat(ScenarioKind.Rebalance, 10), .. Enumerable.Repeat(ScenarioKind.TwoRebalancers, 3),
        .. Enumerable.Repeat(ScenarioKind.Drain, 4), .. Enumerable.Repeat(ScenarioKind.Form, 3),
    ];

    public Scenario Draw()
    {
        var kind = random.Pick(s_kinds);
        var drawn = DrawMoves(kind);
        drawn = kind switch
        {
            ScenarioKind.Drain => Departing(drawn),
            ScenarioKind.Form => Forming(drawn),
            _ => drawn,
        };
        return drawn with { DistanceUs = random.OneIn(5) ? 25_000 : 0 };
    }

    /// <summary>Equal shards without replicas. The last has no slots yet.</summary>
    public Scenario Large(int shards, string version, bool isValkey)
    {
        ImmutableArray<Member> members = [.. Enumerable.Range(0, shards).Select(shard => NewMember(shard, 0, shard))];
        return DrawMoves(ScenarioKind.Rebalance) with
        {
            Profile = new ServerProfile { Version = version, IsValkey = isValkey, NodeTimeoutMs = 15_000 },
            Members = members,
            Desired = DesiredCluster.Create("sim", members),
            Leaving = [],
            Masters = members.ToImmutableDictionary(member => member.Shard, _ => 0),
            Owners = [.. SlotSet.All.Select(slot => (short)(slot * (shards - 1) / SlotRange.SlotCount))],
            FillPercent = 100,
            Clients = 4,
            Faults = [new PlannedFault(FaultKind.KillUs, 20, CountsMoves: true)],
            HalfMovedSlots = 0,
            Options = new MoveOptions(),
        };
    }

    private Scenario DrawMoves(ScenarioKind kind)
    {
        var replicas = random.Pick([0, 1, 1, 1, 2]);
        var standing = random.Between(3, Math.Min(8, MostMembers / (replicas + 1)));
        var isMoving = kind is ScenarioKind.Rebalance or ScenarioKind.TwoRebalancers;
        var added = isMoving && random.OneIn(2) ? random.Between(1, 2) : 0;
        var leaving = kind != ScenarioKind.Form && random.OneIn(isMoving ? 3 : 2) ? random.Between(1, 2) : 0;
        if (kind == ScenarioKind.Drain)
        {
            (standing, leaving) = (Math.Min(standing, 12 / (replicas + 1)),
            Math.Min(leaving, MostLeaving / (replicas + 1)));
        }

        if (standing + added < DesiredCluster.MinShards)
            added = DesiredCluster.MinShards - standing;
        var members = new List<Member>();
        for (var shard = 0; shard < standing + added + leaving; shard++)
        {
            for (var index = 0; index <= replicas; index++)
                members.Add(NewMember(shard, index, members.Count));
        }
        var slots = new SlotShares(random);
        var weights = isMoving ? slots.Weights(standing, added) : [.. Enumerable.Repeat(1, standing + added)];
        var desired = DesiredCluster.Create("sim", members.Where(member => member.Shard < standing + added))
            .WithWeights(weights);
        ImmutableArray<Member> gone = [.. members.Where(member => member.Shard >= standing + added)];
        return new Scenario
        {
            Kind = kind,
            Profile = Profile(),
            Members = [.. members],
            Desired = desired,
            Leaving = gone,
            Masters = Enumerable.Range(0, standing + added + leaving)
                .ToImmutableDictionary(shard => shard, _ => random.Below(replicas + 1)),
            Owners = slots.Owners(weights, standing, added, leaving),
            Other = new RebalanceRequest(random.Percent(60) ? desired : Otherwise(desired, weights)) { Leaving = gone },
            Occupied = -1,
            FillPercent = random.Pick([0, 10, 50, 100, 100]),
            Clients = random.Between(0, 4),
            ClientPauseUs = random.Pick([2_000, 10_000, 50_000]),
            Faults = Faults(),
            TransferFaultsPerMille = random.Pick([0, 0, 0, 10, 100]),
            HalfMovedSlots = isMoving && random.OneIn(3) ? random.Between(1, 12) : 0,
            Options = new MoveOptions
            {
                MaxWindowSlots = random.Pick([1, 4, 16, 64, 128]),
                MaxSources = random.Between(1, 3),
                SettlePoll = TimeSpan.FromMilliseconds(50),
                StallTimeout = TimeSpan.FromSeconds(random.Pick([20, 60, 120])),
            },
        };
    }

    /// <summary>Whole shards leave, or members of shards that stay, masters among them, or both.</summary>
    private Scenario Departing(Scenario scenario)
    {
        var leaving = scenario.Leaving.Select(member => member.Name).ToHashSet(StringComparer.Ordinal);
        var shards = scenario.Desired.Shards.Where(shard => shard.Members.Length > 1).ToList();
        random.Shuffle(shards);
        var isWhole = leaving.Count > 0 && random.OneIn(2);
        foreach (var shard in shards)
        {
            if (isWhole || leaving.Count >= MostLeaving)
                break;
            leaving.Add(random.Pick(shard.Members).Name);
        }
        var request = RemovalRequest.Create("sim", scenario.Members, leaving);
        return scenario with { Desired = request.Staying, Leaving = request.Leaving };
    }

    /// <summary>Nodes that know nobody; now and then one of them has keys.</summary>
    private Scenario Forming(Scenario scenario)
    {
        var occupied = random.OneIn(6) ? random.Below(scenario.Members.Length) : -1;
        var kept = occupied < 0 ? scenario.Profile : scenario.Profile with { Persistence = Persistence.Kept };
        int? timeoutMs = random.OneIn(2) ? kept.NodeTimeoutMs : null;
        return scenario with
        {
            Occupied = occupied,
            Profile = kept,
            FillPercent = 0,
            Desired = DesiredCluster.Create("sim", scenario.Members, timeoutMs),
        };
    }

    /// <summary>One shard is to own a little more than whoever else is at it wants.</summary>
    private DesiredCluster Otherwise(DesiredCluster desired, List<int> weights)
    {
        List<int> others = [.. weights];
        others[random.Below(others.Count)] += 1;
        return desired.WithWeights(others);
    }

    private static Member NewMember(int shard, int index, int place) =>
        new($"s-{shard}-{index}", shard, index, Ip(place), FirstPort) { GossipIp = Ip(place) };

    private static string Ip(int place) => $"10.0.{place / 250}.{(place % 250) + 1}";

    private ServerProfile Profile()
    {
        var (version, isValkey) = random.Below(8) switch
        {
            < 4 => ("7.0.15", false),
            < 6 => ("8.4.0", false),
            _ => ("9.0.0", true),
        };
        return new ServerProfile
        {
            Version = version,
            IsValkey = isValkey,
            Password = random.OneIn(4) ? "secret" : null,
            NodeTimeoutMs = random.Pick([1000, 2000, 5000]),
            AllowsReplicaMigration = random.OneIn(3),
            Persistence = random.Pick(
                [Persistence.Kept, Persistence.Kept, Persistence.LastSecondLost, Persistence.None]),
            ReplicaLagUs = random.Pick([500, 2_000, 20_000, 300_000]),
            InterleavePercent = random.Pick([0, 2, 20]),
        };
    }

    private ImmutableArray<PlannedFault> Faults()
    {
        var count = random.Pick([0, 1, 1, 2, 3, 5]);
        var faults = ImmutableArray.CreateBuilder<PlannedFault>();
        for (var i = 0; i < count; i++)
        {
            var countsMoves = random.Percent(75);
            var kind = (FaultKind)random.Below((int)FaultKind.Transfer + 1);
            // Some runs send a handful of commands, some hundreds.
            var within = countsMoves ? random.Pick([5, 15, 60]) : random.Pick([60, 400]);
            faults.Add(new PlannedFault(kind, random.Below(within), countsMoves));
        }
        return faults.ToImmutable();
    }
}
