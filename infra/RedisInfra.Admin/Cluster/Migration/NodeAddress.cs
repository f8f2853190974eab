namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>The address at which one node reaches another: its IP, because a name may be known only to us.</summary>
/// <param name="Host">The IP.</param>
/// <param name="Port">The port for clients.</param>
internal readonly record struct NodeAddress(string Host, int Port);
