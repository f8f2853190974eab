namespace RedisInfra.Model.Sentinel.Failover;

/// <summary>What an agent has just heard from the others. Who didn't answer is missing.</summary>
/// <param name="DeclaredMembers">The host names of all members, by their numbers.</param>
/// <param name="DeclaredSentinels">The host names of all Sentinels.</param>
/// <param name="Members">The members that have answered, with the agent's own.</param>
/// <param name="Sentinels">The Sentinels that have answered, with the agent's own.</param>
public sealed record SentinelObservation(
    IReadOnlyList<string> DeclaredMembers, IReadOnlyList<string> DeclaredSentinels,
    IReadOnlyList<MemberReport> Members, IReadOnlyList<SentinelReport> Sentinels)
{
    /// <summary>The members whose servers answer, without those that have <see cref="HasForeignTerm"/>.</summary>
    public IEnumerable<MemberReport> Running => Trusted.Where(member => member.Phase == MemberPhase.Running);

    /// <summary>The latest term that a Sentinel knows.</summary>
    public Term Named => Term.Latest(Sentinels.Select(sentinel => sentinel.Term));

    /// <summary>The latest term that anybody knows.</summary>
    public Term Latest => Term.Latest(Trusted.Select(member => member.Term).Append(Named));

    /// <summary>The master of the latest term; null unless it answers as a master.</summary>
    public MemberReport? Master => Running.FirstOrDefault(member => member.IsMaster && member.Host == Latest.Master);

    /// <summary>Whether the server of every declared member answers.</summary>
    public bool IsComplete => DeclaredMembers.All(host => Running.Any(member => member.Host == host));

    /// <summary>Whether a Sentinel that knows the latest term tries to promote a replica.</summary>
    public bool IsPromoting => Sentinels.Any(sentinel => sentinel.IsPromoting && !Named.IsAfter(sentinel.Term));

    private IEnumerable<MemberReport> Trusted => Members.Where(member => !HasForeignTerm(member));

    /// <summary>
    /// Whether a member has just started with a later term than the members that serve, although its data has never
    /// been in any of their terms. Such files are from another life of the set, and must not depose the master.
    /// </summary>
    public bool HasForeignTerm(MemberReport member)
    {
        if (member.HasJoined || member.IsMaster || member.PastTerms is null || !member.Term.IsAfter(Named))
            return false;

        // The term of the serving members only counts if the Sentinels confirm it: otherwise they may be behind.
        var served = Term.Latest(Members.Where(other => other.HasJoined).Select(other => other.Term));
        var confirmations = Sentinels.Count(sentinel => sentinel.Term.Number == served.Number);
        var isConfirmed = served != Term.None && 2 * confirmations > DeclaredSentinels.Count;

        // A member of this set can miss their latest term, if the Sentinels replaced it while it was away.
        var termsOfTheSet = Members.Where(other => other.HasJoined).SelectMany(other => other.PastTerms ?? [])
            .Append(served.Number);
        return isConfirmed && !member.PastTerms.Intersect(termsOfTheSet).Any();
    }

    /// <summary>
    /// A new term. Its number is at least the time in seconds, so it is also after the terms that only absent members
    /// and Sentinels know.
    /// </summary>
    public Term NextTerm(string master, DateTimeOffset now) =>
        new(Math.Max(Latest.Number + 1, now.ToUnixTimeSeconds()), master);
}
