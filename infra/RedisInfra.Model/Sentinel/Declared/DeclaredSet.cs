using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Model.Shared;

namespace RedisInfra.Model.Sentinel.Declared;

/// <summary>
/// A declared set: servers, the Sentinels that watch them, and their settings. It is the input record of the set's
/// Drain and Topology.
/// </summary>
/// <param name="MasterName">The Sentinels' name for the master.</param>
/// <param name="Members">The servers.</param>
/// <param name="Sentinels">The Sentinels.</param>
/// <param name="Quorum">Number of Sentinels that must agree that the master is down.</param>
public sealed record DeclaredSet(
    string MasterName, ImmutableArray<DeclaredMember> Members, ImmutableArray<DeclaredMember> Sentinels, int Quorum)
    : ITopologySpec<DeclaredSet>
{
    /// <inheritdoc/>
    public static string Kind => "sentinel";

    /// <inheritdoc/>
    public string Name => MasterName;

    /// <inheritdoc/>
    public IEnumerable<string> Pods => Members.Select(member => member.Name);

    /// <summary>The names of the pods of servers and Sentinels.</summary>
    public IEnumerable<string> AllPods => Pods.Concat(Sentinels.Select(sentinel => sentinel.Name));

    /// <summary>
    /// Time in milliseconds without an answer after which a server counts as down; null for no change.
    /// </summary>
    public int? DownAfterMs { get; init; }

    /// <summary>Longest time of a failover in milliseconds; null for no change.</summary>
    public int? FailoverTimeoutMs { get; init; }

    /// <summary>Number of replicas that copy from a new master at once; null for no change.</summary>
    public int? ParallelSyncs { get; init; }

    /// <summary>Least number of replicas that a master needs to accept writes; null for no change.</summary>
    public int? MinReplicas { get; init; }

    /// <summary>Longest lag in seconds with which a replica still counts; null for no change.</summary>
    public int? MinReplicasMaxLagSeconds { get; init; }

    /// <summary>The name of the set in messages.</summary>
    public string Where => $"Sentinel set \"{MasterName}\"";

    /// <summary>The options of each Sentinel, named as in SENTINEL SET.</summary>
    public IEnumerable<(string Option, string Value)> SentinelOptions => Given(
        ("quorum", Quorum), ("down-after-milliseconds", DownAfterMs), ("failover-timeout", FailoverTimeoutMs),
        ("parallel-syncs", ParallelSyncs));

    /// <summary>The options of each server, named as in CONFIG SET.</summary>
    public IEnumerable<(string Option, string Value)> ServerOptions => Given(
        ("min-replicas-to-write", MinReplicas), ("min-replicas-max-lag", MinReplicasMaxLagSeconds));

    /// <inheritdoc/>
    public DeclaredSet WithDomain(string domain) =>
        this with { Members = WithDomain(Members, domain), Sentinels = WithDomain(Sentinels, domain) };

    /// <summary>The servers and Sentinels of <paramref name="old"/> that aren't in this set.</summary>
    public ImmutableArray<DeclaredMember> Leaving(DeclaredSet? old)
    {
        if (old is null)
            return [];
        return
        [
            .. SentinelDrainPlanner.Leaving(old.Members, Members),
            .. SentinelDrainPlanner.Leaving(old.Sentinels, Sentinels),
        ];
    }

    /// <summary>The declared name of the server or Sentinel at an address; the address if there is none.</summary>
    /// <param name="endpoint">The address.</param>
    /// <param name="others">Servers and Sentinels that aren't declared any more.</param>
    public string NameOf(string endpoint, IEnumerable<DeclaredMember>? others = null) =>
        Members.Concat(Sentinels).Concat(others ?? [])
            .FirstOrDefault(member => member.Endpoint == endpoint)?.Name ?? endpoint;

    private static ImmutableArray<DeclaredMember> WithDomain(ImmutableArray<DeclaredMember> members, string domain) =>
    [
        .. members.Select(member => member with
        {
            Endpoint = member.Endpoint.Insert(member.Endpoint.LastIndexOf(':'), $".{domain}"),
        }),
    ];

    private static IEnumerable<(string Option, string Value)> Given(params (string Option, int? Value)[] options)
    {
        foreach (var (option, value) in options)
        {
            if (value is not null)
                yield return (option, value.Value.ToString(CultureInfo.InvariantCulture));
        }
    }
}

/// <summary>A server or a Sentinel with a stable name.</summary>
/// <param name="Name">The name of its pod, or another stable name.</param>
/// <param name="Endpoint">Its address: "host:port".</param>
public sealed record DeclaredMember(string Name, string Endpoint);
