using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Tests.Cluster.Simulation.Commands;
using RedisInfra.Admin.Tests.Cluster.Simulation.Processes;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Tests.Cluster.Simulation.Broken;

/// <summary>A leaving member is told to switch over and to forget the others, but isn't reset.</summary>
internal sealed class LeavesWithoutGoodbye(SimulatedProcess process) : BrokenNodes(process)
{
    public override async Task<RespValue[]> SendAsync(
        Member member, IReadOnlyList<RespCommand> commands, SendOptions options, CancellationToken cancellationToken)
    {
        if (commands.Count != 1 || commands[0].Name is not ("CLUSTER RESET" or "FLUSHALL"))
        {
            var replies = await base.SendAsync(member, commands, options, cancellationToken);
            // It looks as if it had been.
            var isLooking = commands.Any(command => command.Name == "CLUSTER NODES") && Reset.Contains(member.Name);
            return isLooking ? [.. replies.Select((reply, i) => Fresh(commands[i], reply))] : replies;
        }
        Reset.Add(member.Name);
        return [Replies.Ok];
    }

    private HashSet<string> Reset { get; } = new(StringComparer.Ordinal);

    private static RespValue Fresh(RespCommand command, RespValue reply)
    {
        if (reply.IsError)
            return reply;
        if (command.Name == "INFO")
            return RespValue.Bulk(reply.Text.Replace("db0:", "db9:", StringComparison.Ordinal));
        if (command.Name != "CLUSTER NODES")
            return reply;
        var self = reply.Text.Split('\n').First(line => line.Contains("myself", StringComparison.Ordinal));
        var words = self.Split(' ');
        return RespValue.Bulk($"{words[0]} {words[1]} myself,master - 0 0 0 connected\n");
    }
}
