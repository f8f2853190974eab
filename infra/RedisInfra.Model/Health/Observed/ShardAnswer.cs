using RedisInfra.Contract.Twemproxy;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Health.Observed;

/// <summary>The answer of the master of a twemproxy shard.</summary>
/// <param name="Name">The name of the shard's pod, or of its Sentinel set if it has replicas.</param>
public sealed record ShardAnswer(string Name)
{
    /// <summary>The answer to INFO; null if the master doesn't answer.</summary>
    public InfoText? Info { get; init; }

    /// <summary>The ring that the shard allows; null if it names none.</summary>
    public RingFence? Fence { get; init; }

    /// <summary>The master's error, or why it doesn't answer; null if it has answered.</summary>
    public string? Failure { get; init; }
}
