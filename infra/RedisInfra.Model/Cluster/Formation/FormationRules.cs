using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Formation;

/// <summary>Finds members that can't answer, states that must settle first, and harmless differences.</summary>
internal static class FormationRules
{
    /// <summary>Reports members that won't answer until their configuration is corrected.</summary>
    public static ImmutableArray<Diagnostic> Denied(ObservedCluster observed, DesiredCluster desired) =>
    [
        .. observed.Unreachable
            .Where(view => view.Reason is not (UnreachableReason.Unreachable or UnreachableReason.Loading))
            .Select(view => Denied(desired, view)),
    ];

    /// <summary>Returns what gossip must still settle; null if there is nothing to wait for.</summary>
    public static string? Unsettled(FormationInput input) =>
        Contested(input) ?? Vanishing(input) ?? UndeclaredHandshake(input);

    /// <summary>
    /// Waits while two members claim the same slots: during a failover, until the old master has heard of it.
    /// </summary>
    public static string? Contested(FormationInput input)
    {
        var claimed = SlotSet.Empty;
        foreach (var view in input.Owners)
        {
            var contested = claimed.Intersect(view.Self.Slots);
            if (!contested.IsEmpty)
                return $"{view.Member.Name} and another member both claim slots {contested}; they will soon agree";
            claimed = claimed.Union(view.Self.Slots);
        }
        return null;
    }

    /// <summary>
    /// Waits until the old id of a member that lost its disk is marked as failed. The member has a new id now, and the
    /// other members only mark the old id after a while.
    /// </summary>
    private static string? Vanishing(FormationInput input)
    {
        foreach (var view in input.Observed.Live)
        {
            var gone = view.Peers.FirstOrDefault(record => IsAboutToFail(input, record));
            if (gone is not null)
                return $"{view.Member.Name} has lost the undeclared {gone.Id.Short} and hasn't marked it as failed yet";
        }
        return null;
    }

    /// <summary>
    /// Whether an undeclared node is dead, or about to be marked so, and owns nothing in a cluster that works without
    /// it.
    /// </summary>
    public static bool IsLingering(FormationInput input, NodeRecord record)
    {
        var seemsDead = record.IsFailing || !record.IsConnected;
        return input.Exists && record.Slots.IsEmpty && seemsDead;
    }

    private static bool IsAboutToFail(FormationInput input, NodeRecord record)
    {
        if (FormationPredecessors.Is(input.Observed, record))
            return !FormationPredecessors.IsGone(record);

        var isUndeclared = input.Observed.ById(record.Id) is null;
        return isUndeclared && !record.IsFailing && IsLingering(input, record);
    }

    /// <summary>
    /// Waits while a member is in a handshake with an undeclared address. The other node has no id yet, so its address
    /// is compared. If nothing answers there, the handshake expires.
    /// </summary>
    private static string? UndeclaredHandshake(FormationInput input)
    {
        var members = input.Observed.Live.Select(view => view.Self.Id).ToHashSet();
        var addresses = input.Observed.Live.SelectMany(view => view.Records)
            .Where(record => members.Contains(record.Id)).Select(record => record.Address)
            .Concat(input.Observed.Live.Select(
                view => new ServerAddress(view.Member.GossipIp ?? "", view.Self.Port)))
            .Concat(input.Desired.Members.Select(member => member.Address)).ToHashSet();
        foreach (var view in input.Observed.Live)
        {
            var handshake = view.Records.FirstOrDefault(record =>
                record.IsHandshake && !addresses.Contains(record.Address));
            if (handshake is not null)
                return $"{view.Member.Name} is meeting {handshake.Address}; waiting to see which node that is";
        }
        return null;
    }

    /// <summary>Reports differences from a newly formed cluster that aren't errors.</summary>
    public static ImmutableArray<Diagnostic> Differences(
        FormationInput input, IEnumerable<HealthFinding> findings)
    {
        var cluster = Where(input);
        // A finding that all members share is reported once; findings for information only (a new shard without
        // slots) aren't.
        var differences = findings.Where(finding => finding.Severity > Severity.Info).GroupBy(finding => finding.What)
            .Select(same => ClusterErrors.UnusualLayout.At(
                cluster, $"The cluster differs from a new one: {same.First()}."))
            .ToList();
        var evenShare = SlotRange.SlotCount / input.Desired.Shards.Length;
        foreach (var view in input.Owners.OrderBy(view => view.Member.Name, StringComparer.Ordinal))
        {
            var count = view.Self.Slots.Count;
            if (count == evenShare || count == evenShare + 1)
                continue;
            differences.Add(ClusterErrors.UnevenSlots.At(
                cluster,
                $"{view.Member.Name} owns {count} slots instead of an even share of {evenShare} or {evenShare + 1}."));
        }
        return [.. differences];
    }

    private static Diagnostic Denied(DesiredCluster desired, NodeView.Unreachable view)
    {
        var where = $"Redis Cluster \"{desired.Name}\", member {view.Member.Name}";
        return view.Reason switch
        {
            UnreachableReason.AccessDenied => ServerErrors.AccessDenied.At(
                where, $"The server answers: {view.Detail.TrimEnd('.')}."),
            UnreachableReason.NotClustered => ClusterErrors.NotClustered.At(where),
            _ => ServerErrors.TlsFailed.At(where, $"TLS failed: {view.Detail.TrimEnd('.')}."),
        };
    }

    private static string Where(FormationInput input) => $"Redis Cluster \"{input.Desired.Name}\"";
}
