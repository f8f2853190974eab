using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Model.Cluster.Repair;

namespace RedisInfra.Admin.Cluster.Repair;

/// <summary>Timeouts and callbacks for a repair.</summary>
public sealed record RepairOptions
{
    /// <summary>Options for finishing open slots.</summary>
    public MoveOptions Moves { get; init; } = new();

    /// <summary>The time limit until a step has an effect or the nodes settle by themselves. 30 s.</summary>
    public TimeSpan SettleTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The time after which a step without effect is repeated. 5 s.</summary>
    public TimeSpan RepeatAfter { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The interval of observations. 200 ms.</summary>
    public TimeSpan Poll { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>Receives each finished step.</summary>
    public Action<RepairStep>? StepDone { get; init; }

    /// <summary>Receives a message whenever the reason for waiting changes.</summary>
    public Action<string>? Report { get; init; }
}
