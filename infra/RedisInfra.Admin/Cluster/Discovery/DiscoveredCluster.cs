using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Cluster.Discovery;

/// <summary>A cluster that was found from some of its nodes.</summary>
/// <param name="Name">The cluster's name in messages: the address of the first seed.</param>
/// <param name="Members">
/// All members: masters in the order of their first slot, each followed by its replicas. A member's name is the
/// "ip:port" by which the other members know it, no matter from which seed it was found.
/// </param>
/// <param name="Observed">Each member's own view, in the order of the members.</param>
/// <param name="Gone">Nodes that have no address any more or are ignored by the caller; they own nothing.</param>
/// <param name="Problems">Members that don't answer, don't know each other or belong to different clusters. Nothing
/// should be moved while there are any.</param>
public sealed record DiscoveredCluster(
    string Name, ImmutableArray<Member> Members, ObservedCluster Observed, ImmutableArray<NodeRecord> Gone,
    ImmutableArray<Diagnostic> Problems)
{
    /// <summary>The least number of digits that identify a node.</summary>
    private const int MinIdDigits = 4;

    /// <summary>The members by shard: each master with its replicas.</summary>
    public IEnumerable<IGrouping<int, Member>> Shards => Members.GroupBy(member => member.Shard);

    /// <summary>Finds members by "host:port" or by the first 4 or more digits of a node's id.</summary>
    public ImmutableArray<Member> Find(string text) =>
        [.. Members.Where(member => HasAddress(member, text) || HasIdPrefix(member, text))];

    private static bool HasAddress(Member member, string text) => member.Name == text || $"{member.Address}" == text;

    private bool HasIdPrefix(Member member, string text)
    {
        if (text.Length < MinIdDigits || Observed.ViewOf(member) is not { } view)
            return false;
        return view.Self.Id.Value.StartsWith(text, StringComparison.Ordinal);
    }
}
