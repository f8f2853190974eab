namespace RedisInfra.Contract.Servers;

/// <summary>
/// The conversion between RDB and AOF after a change of persistence. Redis only loads the AOF if appendonly is on, and
/// otherwise only the RDB file. Without a conversion, the server would start empty or with old data.
/// </summary>
public enum Conversion
{
    /// <summary>The files fit the declared persistence.</summary>
    None,

    /// <summary>The server loads the snapshot, and writes an append-only file.</summary>
    ToAof,

    /// <summary>The server loads the AOF and writes a snapshot. Then the AOF is deleted.</summary>
    ToSnapshot,
}
