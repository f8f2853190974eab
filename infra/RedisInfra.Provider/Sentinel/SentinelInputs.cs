using System.Collections.Immutable;
using RedisInfra.Admin.Nodes;
using RedisInfra.Model.Addresses;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Sentinel;

/// <summary>The inputs of a SentinelDrain and of a SentinelTopology, which have the same.</summary>
/// <param name="Set">The declared set.</param>
/// <param name="Servers">The credentials for servers.</param>
/// <param name="Sentinels">The credentials for Sentinels.</param>
/// <param name="Kubernetes">The cluster and the namespace of the pods; null when all are reached at their
/// addresses.</param>
internal sealed record SentinelInputs(
    DeclaredSet Set, ClusterAccess Servers, ClusterAccess Sentinels, KubernetesSettings? Kubernetes)
    : IInputs<SentinelInputs>
{
    private const int MostMembers = 64;
    private const int MostMilliseconds = 3_600_000;

    public string Id => Kubernetes is null ? Set.MasterName : $"{Kubernetes.Namespace}/{Set.MasterName}";

    /// <summary>The servers' names, which are those of their pods.</summary>
    public IEnumerable<string> Names => Set.Members.Select(member => member.Name);

    public static SentinelInputs? Read(InputReader reader)
    {
        var name = reader.Text("masterName");
        var (members, sentinels) = (Members(reader, "members"), Members(reader, "sentinels"));
        var quorum = reader.Number("quorum", 0, MostMembers);
        var set = new DeclaredSet(name ?? "", members ?? [], sentinels ?? [], quorum ?? 0)
        {
            DownAfterMs = reader.Number("downAfterMs", 100, MostMilliseconds),
            FailoverTimeoutMs = reader.Number("failoverTimeoutMs", 1000, MostMilliseconds),
            ParallelSyncs = reader.Number("parallelSyncs", 1, MostMembers),
            MinReplicas = reader.Number("minReplicas", 0, MostMembers),
            MinReplicasMaxLagSeconds = reader.Number("minReplicasMaxLagSeconds", 1, MostMilliseconds / 1000),
        };
        var servers = new ClusterAccess
        {
            User = reader.Text("username"),
            Password = reader.Text("password"),
            Other = reader.OtherLogin("username", "password"),
        };
        var own = new ClusterAccess
        {
            User = reader.Text("sentinelUsername"),
            Password = reader.Text("sentinelPassword"),
            Other = reader.OtherLogin("sentinelUsername", "sentinelPassword"),
        };
        var kubernetes = KubernetesSettings.Read(reader);
        if (name is not null && members is not null && sentinels is not null && quorum is not null)
        {
            foreach (var found in DeclaredRules.Check(set))
                reader.Fail(PropertyOf(found), found);
        }

        return reader.IsComplete ? new SentinelInputs(set, servers, own, kubernetes) : null;
    }

    /// <summary>The servers and Sentinels of <paramref name="old"/> that aren't in these inputs.</summary>
    public ImmutableArray<DeclaredMember> Leaving(SentinelInputs? old) => old is null ? [] :
    [
        .. SentinelDrainPlanner.Leaving(old.Set.Members, Set.Members),
        .. SentinelDrainPlanner.Leaving(old.Set.Sentinels, Set.Sentinels),
    ];

    /// <summary>The declared name of the server or Sentinel at an address.</summary>
    /// <param name="endpoint">The address.</param>
    /// <param name="others">Servers and Sentinels that aren't declared any more.</param>
    public string NameOf(string endpoint, IEnumerable<DeclaredMember>? others = null) =>
        Set.Members.Concat(Set.Sentinels).Concat(others ?? [])
            .FirstOrDefault(one => one.Endpoint == endpoint)?.Name ?? endpoint;

    /// <summary>Null when some are invalid or not known yet.</summary>
    private static ImmutableArray<DeclaredMember>? Members(InputReader reader, string property)
    {
        if (reader.Maps(property) is not { } items)
            return null;
        if (items.Count > MostMembers)
            reader.Fail(property, "RI3103", $"must have at most {MostMembers}");
        var found = ImmutableArray.CreateBuilder<DeclaredMember>();
        foreach (var item in items)
        {
            var (name, host, port) = (item.Text("name"), item.Text("host"), item.Number("port", 1, 65535));
            if (name is not null && host is not null && port is not null)
                found.Add(new DeclaredMember(name, new ServerAddress(host, port.Value).ToString()));
        }
        return found.Count == items.Count && !reader.IsUnknown(property) ? found.ToImmutable() : null;
    }

    private static string PropertyOf(Diagnostic found) => found switch
    {
        _ when found.Is(ServerErrors.InvalidVoterCount) => "sentinels",
        _ when found.Is(SentinelErrors.InvalidQuorum) => "quorum",
        _ when found.Is(ServerErrors.TooFewReplicasToWrite) => "minReplicas",
        _ when found.Is(SentinelErrors.InvalidMasterName) => "masterName",
        _ => "members",
    };
}
