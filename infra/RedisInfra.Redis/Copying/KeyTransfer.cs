namespace RedisInfra.Redis.Copying;

/// <summary>How a key of a snapshot gets into a server.</summary>
internal enum KeyTransfer
{
    /// <summary>By RESTORE, like nearly all keys.</summary>
    Small,

    /// <summary>By RESTORE, although the server then holds several copies of a large value for a moment.</summary>
    Large,

    /// <summary>By the commands of its type: see <see cref="KeyRebuilder"/>.</summary>
    Rebuilt,

    /// <summary>The server doesn't know the key's encoding, and the key can't be rebuilt.</summary>
    Impossible,
}
