using System.Collections.Immutable;

namespace RedisInfra.Model.Sentinel.Declared;

/// <summary>
/// The observed set compared with the declaration. It identifies instances even if they have several addresses.
/// </summary>
internal sealed class SentinelSetView
{
    private readonly ImmutableHashSet<string> _ours;
    private readonly ImmutableHashSet<string> _leaving;

    public SentinelSetView(ObservedSet seen, DeclaredSet declared, IEnumerable<DeclaredMember> leaving)
    {
        Observation = seen;
        Declared = declared;
        Members = AnsweringServers(declared.Members);
        Sentinels = AnsweringSentinels(declared.Sentinels);
        _ours = Identities(declared.Members);
        _leaving = Identities(leaving).Except(_ours);
        LeavingSentinels =
            [.. AnsweringSentinels(leaving).Where(sentinel => Sentinels.All(other => other.Id != sentinel.Id))];
    }

    public ObservedSet Observation { get; }

    public DeclaredSet Declared { get; }

    /// <summary>Declared servers that answer.</summary>
    public ImmutableArray<ObservedServer> Members { get; }

    /// <summary>Declared Sentinels that answer.</summary>
    public ImmutableArray<ObservedSentinel> Sentinels { get; }

    /// <summary>Leaving Sentinels that still answer.</summary>
    public ImmutableArray<ObservedSentinel> LeavingSentinels { get; }

    /// <summary>Declared Sentinels that watch the master.</summary>
    public IEnumerable<ObservedSentinel> Watching => Sentinels.Where(sentinel => sentinel.IsWatching);

    /// <summary>Whether the address belongs to a declared server.</summary>
    public bool IsOurs(string endpoint) => _ours.Contains(endpoint) || _ours.Contains(Observation.Identity(endpoint));

    /// <summary>Whether the address belongs to a leaving server.</summary>
    public bool IsLeaving(string endpoint) =>
        !IsOurs(endpoint) && (_leaving.Contains(endpoint) || _leaving.Contains(Observation.Identity(endpoint)));

    /// <summary>Whether a server replicates that master, whichever address either uses for the other.</summary>
    public bool Follows(ObservedServer server, ObservedServer master) => server.IsReplicaOf(master)
        || (!server.IsMaster && Observation.Identity(server.Follows) == master.RunId);

    /// <summary>Whether a Sentinel knows the server.</summary>
    public bool IsKnown(ObservedServer server) => Observation.Watching.Any(sentinel =>
        Observation.Identity(sentinel.Master) == server.RunId
        || sentinel.Replicas.Any(replica => Observation.Identity(replica.Endpoint) == server.RunId));

    private ImmutableHashSet<string> Identities(IEnumerable<DeclaredMember> members) =>
        [.. members.SelectMany(member => (string[])[member.Endpoint, Observation.Identity(member.Endpoint)])];

    private ImmutableArray<ObservedServer> AnsweringServers(IEnumerable<DeclaredMember> members) =>
    [
        .. members.Select(member => Observation.Servers.FirstOrDefault(server => server.Endpoint == member.Endpoint))
            .OfType<ObservedServer>().Where(server => server.Problem is null),
    ];

    private ImmutableArray<ObservedSentinel> AnsweringSentinels(IEnumerable<DeclaredMember> members) =>
    [
        .. members.Select(
            member => Observation.Sentinels.FirstOrDefault(sentinel => sentinel.Endpoint == member.Endpoint))
            .OfType<ObservedSentinel>().Where(sentinel => sentinel.Problem is null),
    ];
}
