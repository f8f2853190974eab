namespace RedisInfra.Agent.Twemproxy.Planning;

/// <summary>What an agent sees in the container of a proxy.</summary>
/// <param name="IsUp">Whether the container runs.</param>
/// <param name="Nutcrackers">The process ids of nutcracker, by <see cref="Nutcracker.Number"/>.</param>
/// <param name="Haproxies">The process ids of HAProxy.</param>
public sealed record ProxyObservation(bool IsUp, ILookup<int, int> Nutcrackers, IReadOnlyList<int> Haproxies)
{
    /// <summary>Whether the image has HAProxy.</summary>
    public bool HasHaproxy { get; init; } = true;

    /// <summary>Whether the proxy hasn't answered PING for the hang timeout.</summary>
    public bool Hangs { get; init; }

    /// <summary>
    /// The content of the files with which a new HAProxy has failed to start, while an HAProxy with other files still
    /// runs; null if no start has failed.
    /// </summary>
    public string? RefusedFront { get; init; }

    /// <summary>The ids of all these processes.</summary>
    public IEnumerable<int> All => Nutcrackers.SelectMany(ids => ids).Concat(Haproxies);
}
