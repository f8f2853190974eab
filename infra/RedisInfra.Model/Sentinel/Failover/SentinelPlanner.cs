namespace RedisInfra.Model.Sentinel.Failover;

/// <summary>
/// Keeps a Sentinel informed. It doesn't listen to the channel of the members at which Sentinels usually find each
/// other, because applications can publish there. Pure, and simulated with <see cref="MemberPlanner"/>.
/// </summary>
public static class SentinelPlanner
{
    /// <summary>
    /// What a Sentinel should monitor; <see cref="Term.None"/> if nobody knows. The notes of members that aren't the
    /// master don't count, because those of absent ones may be later.
    /// </summary>
    public static Term ToMonitor(SentinelObservation set) => set.Master is null ? set.Named : set.Latest;

    /// <summary>The next step.</summary>
    /// <param name="self">The Sentinel.</param>
    /// <param name="known">The other Sentinels that it knows, and whether it considers them down.</param>
    /// <param name="set">What the others have answered.</param>
    public static SentinelDecision Next(
        SentinelReport self, IReadOnlyList<(SentinelAddress Address, bool IsDown)> known, SentinelObservation set)
    {
        var others = set.Sentinels.Select(one => one.Address).Where(one => one != self.Address).ToList();
        if (ToMonitor(set) is var term && term.Number > self.Term.Number)
        {
            var reason = $"{term.Master} is the master in term {term.Number}";
            return others.FirstOrDefault() is { } sender
                ? new(SentinelStep.Tell, reason, sender, term) : new(SentinelStep.Restart, reason);
        }

        // A Sentinel only asks its master for the role every 10 seconds. Until then it would consider a master that has
        // been promoted again to be down, and could replace that master while it takes writes.
        if (self.HasSeenReplica && set.Master?.Host == self.Term.Master)
            return new(SentinelStep.Reset, $"it still takes the master {self.Term.Master} for a replica");
        if (others.Except(known.Select(one => one.Address)).FirstOrDefault() is { } unknown)
            return new(SentinelStep.Tell, $"it doesn't know the Sentinel {unknown.Host}", unknown, self.Term);
        // They count for the majority. Only a master that answers can tell it the replicas again.
        var undeclared = known.Where(one => one.IsDown).Select(one => one.Address.Host).Except(set.DeclaredSentinels);
        return set.Master?.Host == self.Term.Master && undeclared.FirstOrDefault() is { } host
            ? new(SentinelStep.Reset, $"it knows the Sentinel {host}, which isn't declared and doesn't answer")
            : new(SentinelStep.Stay, $"it monitors {self.Term.Master}");
    }
}
