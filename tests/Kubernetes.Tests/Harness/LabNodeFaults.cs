using System.Collections.Concurrent;
using RedisInfra.Cli.Common;

namespace Kubernetes.Tests.Harness;

/// <summary>
/// The operations of <c>redisinfra lab node</c> on one node. Disposing of it undoes them, and removes a node that it
/// has added. Pods of all tests would notice, so only tests of <see cref="WholeLabCollection"/> may use it.
/// </summary>
internal sealed class LabNodeFaults : IAsyncDisposable
{
    private readonly ConcurrentQueue<string> _output = new();
    private readonly LabNode _node;
    private bool _isAdded;

    public LabNodeFaults(string name)
    {
        Name = name;
        _node = new LabNode(name, _output.Enqueue);
    }

    public string Name { get; }

    public Task AddAsync(string zone)
    {
        _isAdded = true;
        return SucceedAsync(_node.AddAsync(zone, default));
    }

    public Task PowerOffAsync() => SucceedAsync(_node.PowerOffAsync(default));

    public Task PowerOnAsync() => SucceedAsync(_node.PowerOnAsync(default));

    public Task CutAsync(params NodeLink[] links) => SucceedAsync(_node.CutAsync(links, default));

    public Task HealAsync() => SucceedAsync(_node.HealAsync(default));

    public Task RemoveAsync() => SucceedAsync(_node.RemoveAsync(default));

    public async ValueTask DisposeAsync()
    {
        if (_isAdded)
        {
            await RemoveAsync();
            return;
        }

        await HealAsync();
        await PowerOnAsync();
    }

    private async Task SucceedAsync(Task<int> operation) =>
        Assert.True(await operation == ExitCodes.Done, string.Join('\n', _output));
}
