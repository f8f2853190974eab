using System.Collections.Concurrent;
using RedisInfra.Cli.Common;
using RedisInfra.Runner.Lab;

namespace Lab.Tests.Harness;

/// <summary>
/// The operations of <c>redisinfra lab node</c> and of kubectl on one node. Disposing of it undoes them, and removes a
/// node that it has added. Pods of all tests would notice, so only tests of <see cref="WholeLabCollection"/> may use
/// it.
/// </summary>
internal sealed class LabNodeFaults : IAsyncDisposable
{
    private const string OutOfService = "node.kubernetes.io/out-of-service";
    private readonly ConcurrentQueue<string> _output = new();
    private readonly LabNode _node;
    private bool _isAdded;

    public LabNodeFaults(string name)
    {
        Name = name;
        _node = new LabNode(name, _output.Enqueue);
    }

    public string Name { get; }

    /// <summary>The zone, if this is one of the lab's first three nodes.</summary>
    public string Zone => Name.Replace("node", "zone", StringComparison.Ordinal);

    public Task AddAsync(string zone)
    {
        _isAdded = true;
        return SucceedAsync(_node.AddAsync(zone, default));
    }

    public Task PowerOffAsync() => SucceedAsync(_node.PowerOffAsync(default));

    public Task PowerOnAsync() => SucceedAsync(_node.PowerOnAsync(default));

    public Task CutAsync(params NodeLink[] links) => SucceedAsync(_node.CutAsync(links, default));

    public Task HealAsync() => SucceedAsync(_node.HealAsync(default));

    /// <summary>Cordons the node, and evicts its pods as their disruption budgets allow.</summary>
    public Task DrainAsync() =>
        Lab.KubectlAsync("drain", Name, "--ignore-daemonsets", "--delete-emptydir-data", "--force", "--timeout=240s");

    public Task CordonAsync() => Lab.KubectlAsync("cordon", Name);

    public Task UncordonAsync() => Lab.KubectlAsync("uncordon", Name);

    /// <summary>Waits until Kubernetes has noticed that the node is off or cut off, which takes about 40 s.</summary>
    public Task WaitUntilNotReadyAsync() =>
        Lab.KubectlAsync("wait", $"node/{Name}", "--for=condition=Ready=Unknown", "--timeout=120s");

    public async ValueTask DisposeAsync()
    {
        if (_isAdded)
        {
            await SucceedAsync(_node.RemoveAsync(default));
            return;
        }

        await Lab.TryKubectlAsync("taint", "node", Name, $"{OutOfService}-");
        await Lab.TryKubectlAsync("uncordon", Name);
        await HealAsync();
        await PowerOnAsync();
    }

    private async Task SucceedAsync(Task<int> operation) =>
        Assert.True(await operation == ExitCodes.Done, string.Join('\n', _output));
}
