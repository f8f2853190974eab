namespace RedisInfra.Provider.Storage;

/// <summary>An existing claim.</summary>
/// <param name="Name">Its name.</param>
/// <param name="StorageClass">Its class; "" for none.</param>
/// <param name="IsBound">Whether it has a volume.</param>
/// <param name="Asked">The size that it requests, as it is written.</param>
/// <param name="Has">The size of its volume; "" before it has one.</param>
/// <param name="IsForNode">Whether the volume has grown and only its file system remains, which the node grows.</param>
/// <param name="Says">Its conditions about growing, as text; "" for none.</param>
internal sealed record VolumeClaim(
    string Name, string StorageClass, bool IsBound, string Asked, string Has, bool IsForNode = false, string Says = "")
{
    /// <summary>Whether it requests at least <paramref name="size"/>.</summary>
    public bool Asks(string size) => StorageSize.Bytes(Asked) >= StorageSize.Bytes(size);

    /// <summary>Whether its volume has at least <paramref name="size"/>.</summary>
    public bool IsOf(string size) => StorageSize.Bytes(Has) >= StorageSize.Bytes(size);
}
