namespace RedisInfra.Contract.Sentinel;

/// <summary>What a server holds, from least to most.</summary>
public enum Contents
{
    /// <summary>Nothing of applications.</summary>
    Nothing,

    /// <summary>Functions, but no keys.</summary>
    Functions,

    /// <summary>Keys of applications.</summary>
    Keys,
}
