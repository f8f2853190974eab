namespace Lab.Tests.Placement;

/// <summary>A deployment with writers on each node, and what it promises them.</summary>
/// <param name="Label">The name of its rows in the table.</param>
/// <param name="FailureTimeout">The time after which its servers take a master for dead; null without replicas.</param>
/// <param name="Fence">How long a master that is cut off may take writes; null if no write may ever be lost.</param>
internal sealed record WrittenDeployment(
    string Label, LiveServers Servers, NodeWriters Writers, TimeSpan? FailureTimeout, TimeSpan? Fence)
    : IAsyncDisposable
{
    /// <summary>Redis counts the timeout from an unanswered ping, which it may send half a timeout later.</summary>
    public static TimeSpan ClusterFence(TimeSpan nodeTimeout) => (nodeTimeout * 1.5) + TimeSpan.FromSeconds(1);

    public ValueTask DisposeAsync() => Writers.DisposeAsync();
}
