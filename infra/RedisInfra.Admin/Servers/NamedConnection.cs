namespace RedisInfra.Admin.Servers;

/// <summary>A connection to a member, and its name there (<c>CLIENT SETNAME</c>).</summary>
/// <param name="Number">A unique number: a reopened connection has a new one.</param>
/// <param name="Name">
/// The connection's current name. It differs from the requested name if the connection was already named.
/// </param>
/// <param name="Refusal">The server's error if it refused the name; otherwise null.</param>
public readonly record struct NamedConnection(long Number, string Name, string? Refusal = null);
