namespace Kubernetes.Tests.Placement;

/// <summary>A deployment with writers on each node, and what it promises them.</summary>
/// <param name="Label">The name of its rows in the table.</param>
internal sealed record WrittenDeployment(string Label, LiveServers Servers, NodeWriters Writers)
{
    /// <summary>The time after which its servers take a master for dead; null without replicas.</summary>
    public TimeSpan? FailureTimeout { get; init; }

    /// <summary>How long a master that is cut off may take writes; null if no write may ever be lost.</summary>
    public TimeSpan? Fence { get; init; }
}
