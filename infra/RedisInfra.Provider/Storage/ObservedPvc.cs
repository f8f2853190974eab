using RedisInfra.Components;

namespace RedisInfra.Provider.Storage;

/// <summary>An existing PVC.</summary>
/// <param name="StorageClass">Its class; "" for none.</param>
/// <param name="IsBound">Whether it has a volume.</param>
/// <param name="Requested">The size that it requests, as a quantity.</param>
/// <param name="Capacity">The size of its volume; "" before it has a volume.</param>
/// <param name="IsResizePending">Whether the volume has grown, and the node has yet to grow the file system.</param>
/// <param name="Conditions">Its conditions about growing, for messages; "" for none.</param>
internal sealed record ObservedPvc(
    string Name, string StorageClass, bool IsBound, string Requested, string Capacity, bool IsResizePending = false,
    string Conditions = "")
{
    public bool RequestsAtLeast(string size) => Quantity.BytesOf(Requested) >= Quantity.BytesOf(size);

    public bool HasAtLeast(string size) => Quantity.BytesOf(Capacity) >= Quantity.BytesOf(size);
}
