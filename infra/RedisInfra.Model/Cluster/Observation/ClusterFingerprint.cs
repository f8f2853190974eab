using System.Globalization;
using System.Text;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Model.Cluster.Observation;

/// <summary>
/// A digest of the state that a plan depends on: the masters, their epochs, slots and open slots. A plan is carried out
/// only while it is unchanged.
/// </summary>
public static class ClusterFingerprint
{
    /// <summary>The digest of the masters' own views: 16 hexadecimal digits.</summary>
    public static string Compute(ObservedCluster observed)
    {
        var text = new StringBuilder();
        foreach (var view in observed.Live.Where(view => view.Self.IsMaster).OrderBy(view => view.Self.Id))
        {
            text.Append(CultureInfo.InvariantCulture,
                $"{view.Member.Name} {view.Self.Id} {view.Self.ConfigEpoch} {view.Self.Slots}");
            foreach (var open in view.Self.OpenSlots.OrderBy(open => open.Slot))
                text.Append(CultureInfo.InvariantCulture, $" [{open.Slot} {open.Direction} {open.Peer}]");
            text.Append('\n');
        }
        return ViewDigest.OfText(text.ToString());
    }

    /// <summary>
    /// The digest of masters that own slots only: it doesn't change when empty members join or leave.
    /// </summary>
    public static string OfOwners(ObservedCluster observed) => Compute(new ObservedCluster(
        [.. observed.Live.Where(view => view.Self is { IsMaster: true, Slots.IsEmpty: false })]));
}
