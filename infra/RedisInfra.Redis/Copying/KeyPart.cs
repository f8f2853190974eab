namespace RedisInfra.Redis.Copying;

/// <summary>Keys that are copied in one step.</summary>
/// <param name="Owner">The server that gets them, as the router has numbered it.</param>
/// <param name="Bytes">The memory that they take at the source.</param>
internal sealed record KeyPart(int Owner, List<ReadOnlyMemory<byte>> Keys, long Bytes);
