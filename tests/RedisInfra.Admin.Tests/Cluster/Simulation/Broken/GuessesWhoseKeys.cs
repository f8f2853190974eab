using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Tests.Cluster.Simulation.Commands;
using RedisInfra.Admin.Tests.Cluster.Simulation.Processes;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Tests.Cluster.Simulation.Broken;

/// <summary>Hazard 3: only the owner's keys of a slot are looked at, and taken for the right ones.</summary>
internal sealed class GuessesWhoseKeys(SimulatedProcess process) : BrokenNodes(process)
{
    public override async Task<RespValue[]> SendAsync(
        Member member, IReadOnlyList<RespCommand> commands, SendOptions options, CancellationToken cancellationToken)
    {
        var replies = await base.SendAsync(member, commands, options, cancellationToken);
        if (Process.World.Find(member) is not { } node)
            return replies;
        return [.. replies.Select((reply, i) => commands[i].Name == "CLUSTER COUNTKEYSINSLOT" && !reply.IsError
            && !node.View.IsMine(ClusterCommands.Slot(Words(commands[i]), 2)) ? RespValue.Create(0) : reply)];
    }
}
