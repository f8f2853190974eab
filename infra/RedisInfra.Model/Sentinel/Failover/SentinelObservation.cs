namespace RedisInfra.Model.Sentinel.Failover;

/// <summary>
/// What an agent has just heard from the members and Sentinels of its set. Those that didn't answer are left out.
/// </summary>
/// <param name="DeclaredMembers">The host names of all members, in the order of their ordinals.</param>
/// <param name="DeclaredSentinels">The host names of all Sentinels.</param>
/// <param name="Members">The reports of the members that have answered, including the agent's own member.</param>
/// <param name="Sentinels">The reports of the Sentinels that have answered, including the agent's own Sentinel.</param>
public sealed record SentinelObservation(
    IReadOnlyList<string> DeclaredMembers, IReadOnlyList<string> DeclaredSentinels,
    IReadOnlyList<MemberReport> Members, IReadOnlyList<SentinelReport> Sentinels)
{
    /// <summary>
    /// The members whose servers answer, except those for which <see cref="HasForeignTerm"/> is true.
    /// </summary>
    public IEnumerable<MemberReport> RunningMembers =>
        TrustedMembers.Where(member => member.Phase == MemberPhase.Running);

    /// <summary>The latest term that a Sentinel knows.</summary>
    public Term LatestSentinelTerm => Term.Latest(Sentinels.Select(sentinel => sentinel.Term));

    /// <summary>The latest term that a Sentinel knows, or a member that has no foreign term.</summary>
    public Term LatestTerm => Term.Latest(TrustedMembers.Select(member => member.Term).Append(LatestSentinelTerm));

    /// <summary>The master of the latest term; null unless it answers as a master.</summary>
    public MemberReport? Master =>
        RunningMembers.FirstOrDefault(member => member.IsMaster && member.Host == LatestTerm.Master);

    /// <summary>Whether the server of every declared member answers.</summary>
    public bool IsComplete => DeclaredMembers.All(host => RunningMembers.Any(member => member.Host == host));

    /// <summary>Whether a Sentinel that knows the latest term tries to promote a replica.</summary>
    public bool IsPromoting =>
        Sentinels.Any(sentinel => sentinel.IsPromoting && !LatestSentinelTerm.IsAfter(sentinel.Term));

    private IEnumerable<MemberReport> TrustedMembers => Members.Where(member => !HasForeignTerm(member));

    /// <summary>
    /// Whether a member has just started with a later term than the serving members, although its data has never been
    /// in any of their terms. Such files come from an earlier installation of this set, and must not cause the current
    /// master to be replaced.
    /// </summary>
    public bool HasForeignTerm(MemberReport member)
    {
        if (member.HasJoined || member.IsMaster || member.PastTerms is null || !member.Term.IsAfter(LatestSentinelTerm))
            return false;

        // The term of the serving members only counts if most Sentinels confirm it. Without that confirmation, the
        // serving members may be the ones that are behind.
        var served = Term.Latest(Members.Where(other => other.HasJoined).Select(other => other.Term));
        var confirmations = Sentinels.Count(sentinel => sentinel.Term.Number == served.Number);
        var isConfirmed = served != Term.None && 2 * confirmations > DeclaredSentinels.Count;

        // A member of this set may have missed the latest term, if the Sentinels replaced it while it was away. So the
        // earlier terms of the serving members count too.
        var termsOfTheSet = Members.Where(other => other.HasJoined).SelectMany(other => other.PastTerms ?? [])
            .Append(served.Number);
        return isConfirmed && !member.PastTerms.Intersect(termsOfTheSet).Any();
    }

    /// <summary>
    /// Creates a new term. Its number is at least the Unix time in seconds, so the term is also later than terms that
    /// only unreachable members and Sentinels know.
    /// </summary>
    public Term NextTerm(string master, DateTimeOffset now) =>
        new(Math.Max(LatestTerm.Number + 1, now.ToUnixTimeSeconds()), master);
}
