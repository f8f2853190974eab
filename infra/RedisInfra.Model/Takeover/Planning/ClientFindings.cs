using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Takeover.Planning;

/// <summary>How a takeover affects the way in which clients reach the servers.</summary>
/// <param name="Refusals">Why Services can't be switched.</param>
/// <param name="Changes">What clients must change, each as a clause.</param>
/// <param name="Notes">What else the user should know, each as a clause.</param>
public sealed record ClientFindings(
    IReadOnlyList<Diagnostic> Refusals, IReadOnlyList<string> Changes, IReadOnlyList<string> Notes)
{
    /// <summary>The pods and Services by which the connections of the source are identified.</summary>
    public ClientCensus Census { get; init; } = ClientCensus.Empty;

    /// <inheritdoc cref="TakeoverRecord.Proxies"/>
    public IReadOnlyList<string> Proxies { get; init; } = [];

    /// <inheritdoc cref="TakeoverRecord.PoolPorts"/>
    public IReadOnlyList<int>? PoolPorts { get; init; }
}
