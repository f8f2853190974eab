using RedisInfra.Admin.Zookeeper;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Redis.Resp;

namespace Lab.Tests.Harness;

/// <summary>
/// The Redis or ZooKeeper servers of a deployment without TLS. Each server is asked from its own node, so it also
/// answers while that node is cut off.
/// </summary>
internal sealed class LiveServers(CliProject project, string deployment)
{
    private const int RedisPort = 6379;
    private const int ZookeeperPort = 2181;
    private const string RedisComponent = "node";
    private const string ZookeeperComponent = "server";
    private Login? _admin;

    /// <summary>Their pods, also terminating ones. Sentinels and proxies are left out.</summary>
    public async Task<IReadOnlyList<NodePod>> PodsAsync() =>
    [
        .. from pod in await project.NodePodsAsync()
           where pod.Name.StartsWith($"{deployment}-", StringComparison.Ordinal)
           where pod.Component is RedisComponent or ZookeeperComponent
           select pod,
    ];

    /// <summary>The pods that call themselves a master or the leader, on both sides of a partition.</summary>
    public async Task<IReadOnlyList<NodePod>> MastersAsync()
    {
        var masters = new List<NodePod>();
        foreach (var pod in await PodsAsync())
        {
            if (await IsMasterAsync(pod))
                masters.Add(pod);
        }

        return masters;
    }

    /// <summary>Waits until a server on another node has replaced this master, and returns its pod.</summary>
    public async Task<NodePod> WaitForSuccessorAsync(NodePod master, TimeSpan limit)
    {
        var candidates = (await PodsAsync()).Where(pod => pod.Shard == master.Shard && pod.Node != master.Node);
        NodePod? successor = null;
        await Poll.UntilAsync(
            async () =>
            {
                foreach (var pod in candidates)
                {
                    if (await IsMasterAsync(pod))
                        successor = pod;
                }

                return successor is not null;
            },
            limit, () => $"a successor of {master.Name}");
        return successor!;
    }

    /// <summary>False also if the server doesn't answer.</summary>
    public async Task<bool> IsMasterAsync(NodePod pod)
    {
        if (pod.Component == ZookeeperComponent)
            return await IsLeaderAsync(pod);
        return (await AskAsync(pod, "INFO", "replication")).Contains("role:master", StringComparison.Ordinal);
    }

    /// <summary>The reply of a Redis server to a command, or the text of the error.</summary>
    public async Task<string> AskAsync(NodePod pod, params string[] command)
    {
        if (pod.Address == "")
            return $"{pod.Name} has no address";

        _admin ??= await project.AdminLoginAsync(deployment);
        var options = NodeNetwork.OptionsFor(pod.Node, pod.Address, RedisPort, _admin.Password);
        try
        {
            await using var server = await RespConnection.ConnectAsync(options with { User = _admin.User });
            return (await server.ExecuteAsync(RespCommand.Create(command))).Text;
        }
        catch (Exception exception) when (NodeNetwork.IsOutage(exception))
        {
            return exception.Message;
        }
    }

    private static async Task<bool> IsLeaderAsync(NodePod pod)
    {
        if (pod.Address == "")
            return false;

        using var deadline = new CancellationTokenSource(NodeNetwork.CommandTimeout);
        try
        {
            await using var stream =
                await NodeNetwork.ConnectAsync(pod.Node, pod.Address, ZookeeperPort, deadline.Token);
            var answer = await FourLetterWord.AskAsync(stream, "srvr", deadline.Token);
            return FourLetterWord.RoleOf(answer) == ZookeeperRole.Leader;
        }
        catch (Exception exception) when (NodeNetwork.IsOutage(exception))
        {
            return false;
        }
    }
}
