using RedisInfra.Contract.Documents;

namespace RedisInfra.Contract.Cluster;

/// <summary>
/// The part of a shard in a move of slots. Its replicas aren't elected while these slots are in transit. It is kept on
/// the volume.
/// </summary>
/// <param name="Arriving">
/// The slots that the shard gets, and whose keys its replicas aren't known to have, by the node ID of their source.
/// </param>
/// <param name="Destinations">The node IDs of the masters to which the shard sends keys with MIGRATE.</param>
public sealed record MoveHold(IReadOnlyDictionary<string, string> Arriving, IReadOnlyList<string> Destinations)
    : IDocument
{
    /// <summary>A run that hasn't renewed its hold for this time has ended.</summary>
    public static readonly TimeSpan Lease = TimeSpan.FromSeconds(20);

    /// <summary>Whether no slot of the shard can be in transit.</summary>
    public bool IsEmpty => Arriving.Count == 0 && Destinations.Count == 0;
}
