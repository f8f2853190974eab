using RedisInfra.Cli.Common;

namespace RedisInfra.Runner.Lab;

/// <summary>What a node of the lab can be cut off from.</summary>
internal enum NodeLink
{
    /// <summary>The other nodes and their pods.</summary>
    Peers,

    /// <summary>The API server, in both directions.</summary>
    Api,

    /// <summary>The cluster's DNS server.</summary>
    Dns,

    /// <summary>The NFS server.</summary>
    Nfs,
}

/// <summary>
/// The faults of one node of the lab, for <c>redisinfra lab node</c> and for tests. Each operation returns the exit
/// code of infra/lab/node.sh, and repeating an operation changes nothing.
/// </summary>
/// <param name="name">From node-a to node-i.</param>
/// <param name="line">Gets what the script prints.</param>
internal sealed class LabNode(string name, Action<string> line)
{
    /// <summary>Ends all processes of the node at once. Its peers get neither FIN nor RST.</summary>
    public Task<int> PowerOffAsync(CancellationToken cancellationToken) => RunAsync("off", [], cancellationToken);

    /// <summary>Boots the node with the disks that it had, and waits until it is ready.</summary>
    public Task<int> PowerOnAsync(CancellationToken cancellationToken) => RunAsync("on", [], cancellationToken);

    /// <summary>Drops the packets of these links, or of all if none is given. Earlier cuts remain.</summary>
    public Task<int> CutAsync(IReadOnlyList<NodeLink> links, CancellationToken cancellationToken)
    {
        var cut = links.Count > 0 ? links : Enum.GetValues<NodeLink>();
        return RunAsync("cut", cut.Select(link => $"{link}".ToLowerInvariant()), cancellationToken);
    }

    /// <summary>Ends all cuts of the node.</summary>
    public Task<int> HealAsync(CancellationToken cancellationToken) => RunAsync("heal", [], cancellationToken);

    /// <summary>Creates the node, and waits until it is ready. By default, nodes take three zones in turn.</summary>
    public Task<int> AddAsync(string? zone, CancellationToken cancellationToken) =>
        RunAsync("add", zone is null ? [] : [zone], cancellationToken);

    /// <summary>Powers the node off, and deletes its Node object and the volumes that are bound to it.</summary>
    public Task<int> RemoveAsync(CancellationToken cancellationToken) => RunAsync("remove", [], cancellationToken);

    private Task<int> RunAsync(string operation, IEnumerable<string> more, CancellationToken cancellationToken) =>
        LabScripts.RunAsync("node.sh", [operation, name, .. more], line, cancellationToken);
}
