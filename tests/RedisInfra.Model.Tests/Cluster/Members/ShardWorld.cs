using RedisInfra.Model.Cluster.Members;

namespace RedisInfra.Model.Tests.Cluster.Members;

/// <summary>
/// One shard of a Redis Cluster with a client. The other shards are one node, which votes and knows who has the slots.
/// A write is a number, and counts as one byte. Write 0 is the data from before the run.
/// </summary>
internal sealed class ShardWorld
{
    public const int Tick = 250;
    public const string Others = "others";

    private int _writes = 1, _histories;

    public ShardWorld(int seed)
    {
        Random = new Random(seed);
        (Keeps, NodeTimeout) = ((Keeps)Random.Next(3), Random.Next(2) == 0 ? 5_000 : 15_000);
        Members = [.. Enumerable.Range(0, Random.Next(2, 4)).Select(index => new ShardMember(this, index))];
    }

    public Func<StartTurn, IReadOnlyDictionary<string, NodeReport>, NodeDecision> PlanStart { get; init; } =
        StartPlanner.Next;

    public Func<HandoverTurn, IReadOnlyDictionary<string, NodeReport>, NodeDecision> PlanHandover { get; init; } =
        HandoverPlanner.Next;

    public Action<string>? Log { get; init; }

    public Random Random { get; }

    public Keeps Keeps { get; set; }

    public int NodeTimeout { get; }

    public int Now { get; private set; }

    public IReadOnlyList<ShardMember> Members { get; }

    /// <summary>What the other shards know.</summary>
    public Claim Known { get; private set; } = new(0, 1);

    /// <summary>Until then, most other masters are gone.</summary>
    public int NoVotesUntil { get; set; }

    /// <summary>Until then, the client writes nothing.</summary>
    public int QuietUntil { get; set; }

    public List<int> Acknowledged { get; } = [0];

    public ShardMember? Master => Members.Where(member => member.IsMaster).MaxBy(member => member.Claim!.Epoch);

    public bool IsWhole => Members.Count(member => member.IsMaster) == 1
        && Members.All(member => member.IsRunning && !member.IsLeaving && (member.IsMaster || member.IsLinked));

    public int NewHistory() => ++_histories;

    public bool ReachesOthers(ShardMember member) => !member.IsCut && Now >= NoVotesUntil;

    /// <summary>After an election, a member is listed as a master without slots until it has said otherwise.</summary>
    public NodeTable TableOf(string self, Claim claim) => new(
        [
            .. Members.Select(member => Line(
                self, member.Name,
                member.Index == claim.Owner || (member.Name != self && claim.Epoch > 1 && !member.IsLinked)
                    ? null : Members[claim.Owner].Name,
                claim.Epoch, member.Index == claim.Owner ? "0-99" : "")),
            Line(self, Others, null, 0, "100-16383"),
        ],
        claim.Epoch);

    public void Pass(int milliseconds)
    {
        for (var end = Now + milliseconds; Now < end; Now += Tick)
        {
            // The writes are last, so that the next fault may find replicas that lack them.
            foreach (var member in Members)
                member.Step();
            foreach (var member in Members)
            {
                if (member.IsRunning && ReachesOthers(member))
                    Known = member.IsMaster && member.Claim!.Beats(Known) ? member.Claim : Known;
                if (Now >= QuietUntil && Random.Next(3) == 0 && member.Accept(_writes))
                    Acknowledged.Add(_writes++);
            }
        }
    }

    /// <summary>Waits until the shard is whole. Somebody repairs files that stay damaged.</summary>
    public void Recover()
    {
        for (var waited = 0; !IsWhole || Members.Any(member => member.HasFault); waited += 1_000)
        {
            if (waited == 200_000)
                Members.ToList().ForEach(member => member.IsDamaged = false);
            if (waited > 400_000)
                throw new InvalidOperationException($"it doesn't recover: {string.Join("; ", Members)}");
            Pass(1_000);
        }
    }

    public void HasAllWrites()
    {
        if (Acknowledged.Except(Master!.Data).ToList() is [_, ..] lost)
            throw new InvalidOperationException($"{lost.Count} acknowledged writes are lost");
    }

    private static NodeLine Line(string self, string name, string? master, long epoch, string slots) => new(
        name, $"10.0.0.1:6379@16379,{name}", (name == self ? "myself," : "") + (master is null ? "master" : "slave"),
        master, epoch, slots);
}

/// <summary>The persistence of all members.</summary>
internal enum Keeps
{
    Nothing,
    Snapshots,
    Log,
}

/// <summary>Who has the slots of the shard. Redis also decides between equal epochs.</summary>
internal sealed record Claim(int Owner, long Epoch)
{
    public bool Beats(Claim other) => (Epoch, Owner).CompareTo((other.Epoch, other.Owner)) > 0;
}
