using RedisInfra.Contract.Placement;

namespace RedisInfra.Agent.Tests.Placement;

/// <summary>
/// Knows what is really going on, and fails the run if an agent spreads masters against its conditions. It shares no
/// code with the planners. Times are in milliseconds.
/// </summary>
internal sealed class SpreadReferee(ClusterWorld world)
{
    /// <summary>An agent can't know what has begun after it asked the members.</summary>
    private const int Reaction = 10_000;

    /// <summary>Two minutes, less the time in which an agent notices a change.</summary>
    private const int Calm = 110_000;

    /// <summary>The least time between two switchovers.</summary>
    private const int Rest = 30_000;

    private readonly List<Ban> _bans = [];
    private long? _lastOrderAt;

    public int Orders { get; private set; }

    /// <summary>Forbids switchovers from now on, for a time.</summary>
    public void Forbid(string reason, int duration) => _bans.Add(new(reason, world.Now, world.Now + duration));

    /// <summary>Called on each tick on which the cluster isn't at rest.</summary>
    public void Watch()
    {
        _bans.RemoveAll(ban => world.Now >= ban.Until);
        if (world.Members.Find(member => !member.IsStarted) is not { } stopped)
            return;
        var reason = $"{stopped.Host} wasn't ready";
        var index = _bans.FindIndex(ban => ban.Reason == reason);
        if (index < 0)
            Forbid(reason, Calm);
        else
            _bans[index] = _bans[index] with { Until = world.Now + Calm };
    }

    /// <summary>Called when a replica gets CLUSTER FAILOVER.</summary>
    public void JudgeSwitchover(ClusterMember replica)
    {
        var isForAStoppingPod = replica.Master.IsLeaving || !replica.Master.IsStarted;
        if (isForAStoppingPod)
            return;

        if (_bans.Find(ban => world.Now > ban.From + Reaction && world.Now < ban.Until) is { } ban)
            throw world.Fail($"{replica.Host} is promoted although {ban.Reason}");
        if (world.Now - _lastOrderAt < Rest)
            throw world.Fail($"the switchover to {replica.Host} follows another one too soon");
        if (replica.FlushedKeys > 0)
            throw world.Fail($"{replica.Host} is promoted although it was flushed");
        var masters = replica.Claims.Select(claim => world.Members[claim.Owner]).ToList();
        if (IsSafe(masters, FailureDomainKind.Zone))
            throw world.Fail($"{replica.Host} is promoted although the masters are spread");
        _lastOrderAt = world.Now;
        Orders++;
    }

    /// <summary>Whether most of these masters are outside of each node or zone.</summary>
    public static bool IsSafe(IEnumerable<ClusterMember> masters, FailureDomainKind kind)
    {
        var domains = masters.Select(master => master.Place.DomainOf(kind)).ToList();
        return domains.TrueForAll(domain => 2 * domains.Count(other => other == domain) < domains.Count);
    }

    /// <summary>Tries each choice of masters.</summary>
    public bool CouldBeSafe(FailureDomainKind kind)
    {
        IEnumerable<ClusterMember[]> choices = [[]];
        foreach (var shard in world.Members.GroupBy(member => member.Shard))
            choices = choices.SelectMany(_ => shard, ClusterMember[] (choice, member) => [.. choice, member]);
        return choices.Any(choice => IsSafe(choice, kind));
    }

    private sealed record Ban(string Reason, long From, long Until);
}
