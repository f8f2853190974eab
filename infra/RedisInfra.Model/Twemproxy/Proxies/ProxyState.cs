namespace RedisInfra.Model.Twemproxy.Proxies;

/// <summary>What the processes of a proxy were started with. Only their end changes pools and front.</summary>
/// <param name="Pools">The pools as their shards have allowed them; null if they must be asked.</param>
/// <param name="HasFront">Whether clients connect to HAProxy.</param>
public sealed record ProxyState(IReadOnlyList<ProxyPool>? Pools = null, bool HasFront = false)
{
    /// <summary>One for each password.</summary>
    public IReadOnlyList<Nutcracker> Nutcrackers { get; init; } = [];

    /// <summary>The process that accepts new clients. Earlier ones end with their last client.</summary>
    public int? Haproxy { get; init; }

    /// <summary>The content of all its files.</summary>
    public string Front { get; init; } = "";

    /// <summary>The pools that may be served.</summary>
    public IReadOnlyList<ProxyPool> Served() => [.. Pools?.Where(pool => pool.Closed is null) ?? []];

    /// <summary>Never a password or a key.</summary>
    public override string ToString() => nameof(ProxyState);
}
