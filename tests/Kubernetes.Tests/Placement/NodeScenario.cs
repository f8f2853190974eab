using RedisInfra.Cli.Common;
using Xunit.Sdk;

namespace Kubernetes.Tests.Placement;

/// <summary>
/// The faults of one test, and the checks that share them. A failed check prints a report, and the test goes on,
/// because each outage costs minutes. All faults are undone at the end.
/// </summary>
internal sealed class NodeScenario : IAsyncDisposable
{
    /// <summary>Replication is asynchronous, so a fault may take the writes of its last moment.</summary>
    private static readonly TimeSpan s_replicationLag = TimeSpan.FromSeconds(1);

    private readonly CliProject _project;
    private readonly Dictionary<string, LabNodeFaults> _nodes = [];
    private readonly List<(DateTimeOffset From, DateTimeOffset To)> _lossWindows = [];
    private readonly List<string> _failures = [];

    private NodeScenario(CliProject project) => _project = project;

    public static async Task RunAsync(CliProject project, Func<NodeScenario, Task> steps)
    {
        await using var scenario = new NodeScenario(project);
        await project.ReportOnFailureAsync(() => steps(scenario));
        Assert.True(scenario._failures.Count == 0, string.Join("\n\n", scenario._failures));
    }

    public LabNodeFaults Node(string name)
    {
        _nodes.TryAdd(name, new LabNodeFaults(name));
        return _nodes[name];
    }

    /// <summary>Runs a check on which no later step depends.</summary>
    public async Task CheckAsync(string behaviour, Func<Task> check)
    {
        Timeline.Print($"checking: {behaviour}");
        try
        {
            await _project.ReportOnFailureAsync(check);
        }
        catch (XunitException failure)
        {
            _failures.Add($"{behaviour}: {failure.Message}");
        }
    }

    public async Task PowerOffAsync(string node)
    {
        var startedAt = Timeline.Now;
        await Node(node).PowerOffAsync();
        _lossWindows.Add((startedAt - s_replicationLag, Timeline.Now));
        Timeline.Print($"{node} is off");
    }

    public async Task PowerOnAsync(string node)
    {
        await Node(node).PowerOnAsync();
        Timeline.Print($"{node} is on");
    }

    /// <param name="node">The node that no longer reaches the other nodes.</param>
    /// <param name="fenceTime">The time for which its masters may still accept writes that are lost later.</param>
    public async Task CutFromPeersAsync(string node, TimeSpan fenceTime = default)
    {
        var startedAt = Timeline.Now;
        await Node(node).CutAsync(NodeLink.Peers);
        _lossWindows.Add((startedAt - s_replicationLag, Timeline.Now + fenceTime));
        Timeline.Print($"{node} is cut off from its peers");
    }

    /// <summary>Checks that only writes from the moment of a power failure or a partition are missing.</summary>
    public Task CheckWritesAsync(NodeWriters writers) => CheckAsync($"{writers.Name} keeps its writes", async () =>
    {
        var lost = await writers.FindLostAsync();
        Timeline.Print($"{writers.Name} has lost {lost.Count} of {writers.WritesSince(default).Count} writes");
        var unexpected = lost.Where(write => !MayBeLost(write)).ToList();
        Assert.True(unexpected.Count == 0, $"{unexpected.Count} lost: {string.Join("; ", unexpected.Take(20))}");
    });

    /// <summary>The fault of one node is undone even if the fault of another node can't be.</summary>
    public async ValueTask DisposeAsync() =>
        await Task.WhenAll(_nodes.Values.Select(node => node.DisposeAsync().AsTask()));

    private bool MayBeLost(AcknowledgedWrite write) =>
        _lossWindows.Any(window => window.From <= write.AcknowledgedAt && write.AcknowledgedAt <= window.To);
}
