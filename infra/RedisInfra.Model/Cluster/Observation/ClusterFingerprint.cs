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
    /// <summary>
    /// The constants of 64-bit FNV-1a. The digest only has to detect changes, not forgery, so nothing stronger is
    /// needed.
    /// </summary>
    private const ulong OffsetBasis = 14695981039346656037;

    private const ulong Prime = 1099511628211;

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
        return Digest(text.ToString()).ToString("x16", CultureInfo.InvariantCulture);
    }

    /// <summary>
    /// The digest of masters that own slots only: it doesn't change when empty members join or leave.
    /// </summary>
    public static string OfOwners(ObservedCluster observed) => Compute(new ObservedCluster(
        [.. observed.Live.Where(view => view.Self is { IsMaster: true, Slots.IsEmpty: false })]));

    /// <summary>The digest of the roles and slots in a view. Members that agree have the same digest.</summary>
    internal static string OfRoles(IEnumerable<NodeRecord> view) =>
        DigestOfLines(view, line => $"{line.Id} {line.Master} {line.IsFailing} {line.Slots}");

    /// <summary>The digest of the addresses in a view. A member announces another address after each start.</summary>
    internal static string OfAddresses(IEnumerable<NodeRecord> view) =>
        DigestOfLines(view, line => $"{line.Id} {line.Ip} {line.BusPort}");

    /// <summary>Adds the digests of the lines, because each member lists them in another order.</summary>
    private static string DigestOfLines(IEnumerable<NodeRecord> view, Func<NodeRecord, string> format)
    {
        ulong sum = 0;
        foreach (var line in view)
            sum = unchecked(sum + Digest(format(line)));
        return sum.ToString("x16", CultureInfo.InvariantCulture);
    }

    private static ulong Digest(string text)
    {
        var hash = OffsetBasis;
        foreach (var b in Encoding.UTF8.GetBytes(text))
            hash = unchecked((hash ^ b) * Prime);
        return hash;
    }
}
