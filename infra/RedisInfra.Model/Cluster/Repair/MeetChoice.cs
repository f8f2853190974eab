using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Repair;

/// <summary>Chooses which nodes meet which. It is already known which nodes belong to the cluster.</summary>
internal static class MeetChoice
{
    public static (ImmutableArray<RepairStep.Meet> Steps, ImmutableArray<Diagnostic> Left) Choose(
        string where, ObservedCluster observed)
    {
        var steps = ImmutableArray.CreateBuilder<RepairStep.Meet>();
        var unrepaired = ImmutableArray.CreateBuilder<Diagnostic>();
        var live = observed.Live.ToList();
        var lost = live.Where(view => live.Any(other => !other.Knows(view.Self.Id) || !view.Knows(other.Self.Id)))
            .ToList();
        var contested = lost.ToDictionary(view => view.Self.Id, view => ContestedSlots(observed, view));
        foreach (var view in lost.Where(view => !contested[view.Self.Id].IsEmpty))
        {
            unrepaired.Add(ClusterErrors.SlotsClaimedTwice.At(
                $"{where}, member {view.Member.Name}",
                $"Not all members know this member, and it claims slots {contested[view.Self.Id]}, which another "
                    + "member also has.",
                cause: "When the two meet, the one with the older epoch loses these slots and deletes their keys.",
                remedy: "One of the two has to release the slots first. "
                    + $"{DestructiveAdvice.DeleteKeysOfSlots(view.Member.Name)}."));
        }
        foreach (var view in live)
        {
            foreach (var other in live.Where(other => other != view && !view.Finds(other)))
            {
                if (IsContested(contested, view) || IsContested(contested, other))
                    continue;
                var ip = IpOf(live, view, other);
                // The member already has the right address of the other member: the link needs time, or the network is
                // at fault.
                if (ip is null && view.Knows(other.Self.Id))
                    continue;
                if (ip is null)
                {
                    unrepaired.Add(ClusterErrors.AddressUnknown.At(
                        $"{where}, member {other.Member.Name}", $"{view.Member.Name} doesn't know this member."));
                    continue;
                }
                steps.Add(new RepairStep.Meet(
                    view.Member, other.Member, ip, other.Self.Port, other.Self.BusPort));
            }
        }
        return (steps.ToImmutable(), [.. unrepaired.Distinct()]);
    }

    private static bool IsContested(Dictionary<NodeId, SlotSet> contested, NodeView.Live view) =>
        contested.TryGetValue(view.Self.Id, out var slots) && !slots.IsEmpty;

    /// <summary>
    /// Finds the slots of this member that another node also has: either a node that answers and claims them, or an
    /// unreachable node that owns them according to other members.
    /// </summary>
    private static SlotSet ContestedSlots(ObservedCluster observed, NodeView.Live view)
    {
        var others = observed.Live.Where(other => other.Self.Id != view.Self.Id).Select(other => other.Self.Slots);
        var absent = observed.Live.SelectMany(other => other.Peers)
            .Where(record => record.Id != view.Self.Id && observed.ById(record.Id) is null)
            .Select(record => record.Slots);
        return others.Concat(absent).Aggregate(SlotSet.Empty, (sum, slots) => sum.Union(slots))
            .Intersect(view.Self.Slots);
    }

    /// <summary>
    /// Finds a member's IP. In order of preference: the IP that connected members have for it, its known gossip IP, the
    /// IP that it reports, and the IP at which it was reached. Skips the IP at which <paramref name="at"/> already
    /// fails to reach it. Null if no IP is left.
    /// </summary>
    private static string? IpOf(IEnumerable<NodeView.Live> live, NodeView.Live at, NodeView.Live node)
    {
        var records = live.SelectMany(view => view.Peers).Where(record => record.Id == node.Self.Id);
        var connectedIp = records.Where(record => record is { IsConnected: true, IsFailing: false, Ip.Length: > 0 })
            .Select(record => record.Ip).Order(StringComparer.Ordinal).FirstOrDefault();
        var reached = Uri.CheckHostName(node.Member.Host) is UriHostNameType.IPv4 or UriHostNameType.IPv6
            ? node.Member.Host
            : null;
        var failingIp = at.Peers.FirstOrDefault(record => record.Id == node.Self.Id)?.Ip;
        return new[] { connectedIp, node.Member.GossipIp, node.Self.Ip, reached }
            .FirstOrDefault(ip => !string.IsNullOrEmpty(ip) && ip != failingIp);
    }
}
