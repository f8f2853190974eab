namespace RedisInfra.Redis.Slots;

/// <summary>The number of the server that a key belongs to; -1 for none.</summary>
public delegate int KeyRouter(ReadOnlySpan<byte> key);
