using RedisInfra.Contract.Sentinel;

namespace RedisInfra.Agent.Sentinel.Planning;

/// <summary>
/// Keeps a Sentinel informed about the master and the other Sentinels. Sentinels usually learn this from the channel
/// __sentinel__:hello on the members. RedisInfra's Sentinels aren't allowed to subscribe to that channel, because
/// applications can publish there.
/// </summary>
public static class SentinelPlanner
{
    /// <summary>What a Sentinel should monitor; <see cref="Term.None"/> if nobody knows.</summary>
    public static Term ToMonitor(SentinelObservation set)
    {
        if (set.Master is not null)
            return set.LatestTerm;

        // The terms of the members alone don't count, because an absent member may have a later term.
        if (set.LatestSentinelTerm == Term.None)
            return Term.None;

        // A master may be cut off after a replica has learned its term, and before the Sentinels have. The Sentinels
        // must replace that master, and not its predecessor.
        var served = set.RunningMembers.Where(member => member.HasJoined).Select(member => member.Term);
        return Term.Latest(served.Prepend(set.LatestSentinelTerm));
    }

    /// <summary>The next step.</summary>
    /// <param name="self">The Sentinel.</param>
    /// <param name="known">The other Sentinels that it knows, and whether it considers them down.</param>
    /// <param name="set">What the others have answered.</param>
    /// <param name="falseReplica">The host of a replica that is really the master; null if there is none.</param>
    public static SentinelDecision Next(
        SentinelReport self, IReadOnlyList<(SentinelAddress Address, bool IsDown)> known, SentinelObservation set,
        string? falseReplica = null)
    {
        var others = set.Sentinels.Select(sentinel => sentinel.Address).Where(other => other != self.Address).ToList();
        var term = ToMonitor(set);
        if (term.Number > self.Term.Number)
        {
            // A Sentinel only accepts a new master from the hello message of another Sentinel, or from its
            // configuration file.
            var reason = $"{term.Master} is the master in term {term.Number}";
            return others is [var sender, ..]
                ? new(SentinelStep.Tell, reason, sender, term)
                : new(SentinelStep.Restart, reason);
        }

        // A Sentinel only asks its master for the role every 10 seconds. Until then it would consider a master that has
        // been promoted again to be down, and could replace that master while it takes writes.
        var isMasterRunning = set.Master?.Host == self.Term.Master;
        if (self.HasSeenReplica && isMasterRunning)
            return new(SentinelStep.Reset, $"the Sentinel still lists the master {self.Term.Master} as a replica");
        if (others.Except(known.Select(sentinel => sentinel.Address)).FirstOrDefault() is { } unknown)
            return new(SentinelStep.Tell, $"it doesn't know the Sentinel {unknown.Host}", unknown, self.Term);

        // Removed Sentinels still count for the majority. The reset waits for a running master, because afterwards the
        // Sentinel can only learn of the replicas from the master.
        var removed = known.Where(sentinel => sentinel.IsDown).Select(sentinel => sentinel.Address.Host)
            .Except(set.DeclaredSentinels).FirstOrDefault();
        if (isMasterRunning && removed is not null)
            return new(SentinelStep.Reset, $"the listed Sentinel {removed} isn't declared and doesn't answer");

        // A foreign replica may have announced a Service that leads to the master. The Sentinel never forgets that
        // address, and would tell the master again and again to follow itself.
        var isForeignAddress = falseReplica is not null && !set.DeclaredMembers.Contains(falseReplica);
        if (isMasterRunning && isForeignAddress && !self.IsPromoting)
            return new(SentinelStep.Reset, $"the Sentinel lists the master itself as a replica at {falseReplica}");
        return new(SentinelStep.Stay, $"it monitors {self.Term.Master}");
    }
}

/// <summary>A step of a Sentinel's agent, and the reason for it.</summary>
/// <param name="Sender">The Sentinel in whose name the hello message is sent; null for steps without a message.</param>
/// <param name="Term">The term that the hello message announces; null for steps without a message.</param>
public sealed record SentinelDecision(
    SentinelStep Step, string Reason, SentinelAddress? Sender = null, Term? Term = null);

/// <summary>What the agent of a running Sentinel does next.</summary>
public enum SentinelStep
{
    /// <summary>Nothing.</summary>
    Stay,

    /// <summary>
    /// Sends the Sentinel a hello message, with which Sentinels tell each other that they exist and who the master is.
    /// The message is sent in the name of <see cref="SentinelDecision.Sender"/>.
    /// </summary>
    Tell,

    /// <summary>
    /// SENTINEL RESET: the Sentinel forgets the other Sentinels, the replicas, and what it has seen of the master. It
    /// learns again of those that exist.
    /// </summary>
    Reset,

    /// <summary>Stops the Sentinel, so that it starts again with a new configuration.</summary>
    Restart,
}
