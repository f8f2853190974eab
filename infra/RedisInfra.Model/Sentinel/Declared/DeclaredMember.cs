namespace RedisInfra.Model.Sentinel.Declared;

/// <summary>A server or a Sentinel with a stable name.</summary>
/// <param name="Name">The name of its pod, or another stable name.</param>
/// <param name="Endpoint">Its address: "host:port".</param>
public sealed record DeclaredMember(string Name, string Endpoint);
