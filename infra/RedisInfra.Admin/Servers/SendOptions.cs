namespace RedisInfra.Admin.Servers;

/// <summary>Options for sending commands.</summary>
/// <param name="Timeout">The timeout from sending to the last reply; null for the default of
/// <see cref="ClusterAccess"/>.</param>
/// <param name="UsesSecondConnection">Whether to use a second connection, so that the commands don't wait for
/// outstanding
/// replies.</param>
/// <param name="Connection">The <see cref="NamedConnection.Number"/> of the only connection that may be used; null for
/// any.</param>
public readonly record struct SendOptions(
    TimeSpan? Timeout = null, bool UsesSecondConnection = false, long? Connection = null);
