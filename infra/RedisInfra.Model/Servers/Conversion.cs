namespace RedisInfra.Model.Servers;

/// <summary>
/// How the data is carried over after a change of persistence. Redis only reads the append-only file if that is
/// enabled, and otherwise only the snapshot, so it would start empty or with old data.
/// </summary>
public enum Conversion
{
    /// <summary>The files fit the declared persistence.</summary>
    None,

    /// <summary>The server loads the snapshot, and writes an append-only file.</summary>
    ToAof,

    /// <summary>The server loads the append-only file and writes a snapshot. Then the former is deleted.</summary>
    ToSnapshot,
}
