using RedisInfra.Contract.Documents;

namespace RedisInfra.Agent.Twemproxy.Planning;

/// <summary>
/// What the processes of a proxy were started with. The pools and the use of HAProxy only change after all processes
/// have stopped.
/// </summary>
/// <param name="Pools">The pools as their shards have allowed them; null if they must be asked.</param>
/// <param name="HasFront">Whether clients connect to HAProxy.</param>
public sealed record ProxyState(IReadOnlyList<ProxyPool>? Pools = null, bool HasFront = false) : IDocument
{
    /// <summary>The nutcracker processes, one for each password.</summary>
    public IReadOnlyList<Nutcracker> Nutcrackers { get; init; } = [];

    /// <summary>
    /// The process id of the HAProxy that accepts new clients; null if none was started. Earlier HAProxy processes end
    /// when their last client disconnects.
    /// </summary>
    public int? Haproxy { get; init; }

    /// <summary>The content of all of HAProxy's files.</summary>
    public string Front { get; init; } = "";

    /// <summary>The pools that may be served.</summary>
    public IReadOnlyList<ProxyPool> Served() => [.. Pools?.Where(pool => pool.Closed is null) ?? []];

    /// <summary>Returns the type's name, so that no password or private key is printed.</summary>
    public override string ToString() => nameof(ProxyState);
}

/// <summary>A process of nutcracker. It has one password for its clients and its shards.</summary>
/// <param name="Number">Distinguishes the processes of one pod.</param>
/// <param name="Password">The process's password; "" for none.</param>
public sealed record Nutcracker(int Number, string Password)
{
    /// <summary>The process's number, never the password.</summary>
    public override string ToString() => $"nutcracker {Number}";
}
