using RedisInfra.Contract.Sentinel;

namespace RedisInfra.Agent.Sentinel.Planning;

/// <summary>The latest answer from the pod of a Sentinel. It may have come too late for its own query.</summary>
/// <param name="Host">The host name of the pod.</param>
/// <param name="Report">Null if only the agent has answered, because the Sentinel doesn't run.</param>
/// <param name="Age">The time from that query to the current one.</param>
public sealed record Witness(string Host, SentinelReport? Report, TimeSpan Age);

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
    /// More hosts that were reached, although there may be no report about them: pods whose agents have answered, and
    /// replicas that acknowledge the writes of the agent's own member.
    /// </summary>
    public IReadOnlyList<string> Contacts { get; init; } = [];

    /// <summary>The latest answer of each Sentinel's pod that has ever answered.</summary>
    public IReadOnlyList<Witness> Witnesses { get; init; } = [];

    /// <summary>The replicas that a master needn't reach: see <see cref="FindDeparted"/>.</summary>
    public IReadOnlyList<string> Departed { get; init; } = [];

    /// <summary>The pods that count for majorities; all declared pods unless set.</summary>
    public SetRoster Roster { get; init; } = SetRoster.From([.. DeclaredMembers, .. DeclaredSentinels]);

    /// <summary>The host names of all members and Sentinels.</summary>
    public IEnumerable<string> DeclaredHosts => DeclaredMembers.Concat(DeclaredSentinels);

    /// <summary>
    /// The members whose servers answer, except those for which <see cref="HasForeignTerm"/> is true.
    /// </summary>
    public IEnumerable<MemberReport> RunningMembers =>
        TrustedMembers.Where(member => member.Phase == MemberPhase.Running);

    /// <summary>The latest term that a Sentinel knows.</summary>
    public Term LatestSentinelTerm => Term.Latest(Sentinels.Select(sentinel => sentinel.Term));

    /// <summary>
    /// The latest term that a Sentinel knows, or a member that has no foreign term. That is the term with the highest
    /// number, unless the Sentinels have replaced its master without ever learning of that term.
    /// </summary>
    public Term LatestTerm => HasElectionAfterSwitchover() ? LatestSentinelTerm : HighestTerm;

    /// <summary>The master of the latest term; null unless it answers as a master.</summary>
    public MemberReport? Master => FindRunning(LatestTerm.Master) is { IsMaster: true } master ? master : null;

    /// <summary>Whether the server of every declared member answers.</summary>
    public bool IsComplete => DeclaredMembers.All(host => RunningMembers.Any(member => member.Host == host));

    /// <summary>Whether a Sentinel that knows the latest term tries to promote a replica.</summary>
    public bool IsPromoting =>
        Sentinels.Any(sentinel => sentinel.IsPromoting && !LatestSentinelTerm.IsAfter(sentinel.Term));

    /// <summary>
    /// Whether no member that is unreachable can be promoted: a promotion needs most Sentinels, and a member. A master
    /// without a quorum is fenced, so a member only begins a term while it has a quorum.
    /// </summary>
    public bool HasQuorum => IsSentinelMajority(DeclaredSentinels.Count(Reaches)) || ReachesAllMembers;

    /// <summary>
    /// Whether the pods of all members were reached. A second master may have been promoted by Sentinels that are
    /// unreachable, so it doesn't count.
    /// </summary>
    public bool ReachesAllMembers => DeclaredMembers.Except(Departed).Where(Roster.Counts).All(Reaches)
        && RunningMembers.Count(member => member.IsMaster) <= 1;

    private IEnumerable<MemberReport> TrustedMembers => Members.Where(member => !HasForeignTerm(member));

    private Term HighestTerm => Term.Latest(TrustedMembers.Select(member => member.Term).Append(LatestSentinelTerm));

    /// <summary>Whether the pod of a member or a Sentinel was reached.</summary>
    public bool Reaches(string host) => Contacts.Contains(host) || Members.Any(member => member.Host == host)
        || Sentinels.Any(sentinel => sentinel.Address.Host == host);

    /// <summary>
    /// The replicas that have told their master that their pods stop, with the priority 0, and haven't returned. Nobody
    /// can promote such a replica without the master or another member. After a scale-in they never return, but stay
    /// declared until the kubelet updates the mounted list.
    /// </summary>
    /// <param name="earlier">The result for the master's previous observation.</param>
    public IReadOnlyList<string> FindDeparted(IReadOnlyList<string> earlier)
    {
        var departing = Members.Where(member => member is { IsLeaving: true, IsMaster: false, IsPromotable: false });
        return [.. earlier.Where(host => !Reaches(host)), .. departing.Select(member => member.Host)];
    }

    /// <summary>Whether so many Sentinels are a majority of the Sentinels that count.</summary>
    public bool IsSentinelMajority(int count) => 2 * count > DeclaredSentinels.Count(Roster.Counts);

    /// <summary>
    /// Whether the pods that a person has confirmed to be lost may know a later term, because they elected a master
    /// before they went off.
    /// </summary>
    public bool MayLostPodsBeAfter(Term term) => Roster.Lost.Count > 0 && term.Number < Roster.LostAt;

    /// <summary>Names the pods that count and weren't reached, in a sentence without its full stop.</summary>
    public string DescribeUnreachable()
    {
        var pods = DeclaredHosts.Where(host => Roster.Counts(host) && !Reaches(host)).ToList();
        return pods.Count == 0 ? "Another member is a master, too" : $"Unreachable: {string.Join(", ", pods)}";
    }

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
        new(Math.Max(HighestTerm.Number + 1, now.ToUnixTimeSeconds()), master);

    private MemberReport? FindRunning(string? host) => RunningMembers.FirstOrDefault(member => member.Host == host);

    /// <summary>
    /// Whether the new master of a switchover was cut off before any Sentinel knew its term, and the Sentinels have
    /// elected another member since. Sentinels only add 1 to the term that they know, so the election has the lower
    /// number until the elected member begins a term of its own. That member already takes writes, and must win.
    /// </summary>
    private bool HasElectionAfterSwitchover()
    {
        var election = LatestSentinelTerm;
        var elected = FindRunning(election.Master);
        if (elected is not { IsMaster: true, HasJoined: true, Contents: Contents.Keys })
            return false;

        var switchover = HighestTerm;
        var hasAllEarlierWrites = switchover.CompleteSince <= elected.Term.Number;
        return hasAllEarlierWrites && election.IsAfter(elected.Term) && switchover.Master != elected.Host;
    }
}
