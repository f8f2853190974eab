using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Tests.Cluster.Simulation.Processes;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Tests.Cluster.Simulation.Broken;

/// <summary>Hazard 4: before a commit the source seems to be empty, whatever it holds.</summary>
internal sealed class CommitsWithoutLooking(SimulatedProcess process) : BrokenNodes(process)
{
    public override async Task<RespValue[]> SendAsync(
        Member member, IReadOnlyList<RespCommand> commands, SendOptions options, CancellationToken cancellationToken)
    {
        var replies = await base.SendAsync(member, commands, options, cancellationToken);
        if (!Has(commands, "CLUSTER NODES"))
            return replies;
        return [.. replies.Select((reply, i) =>
            commands[i].Name == "CLUSTER GETKEYSINSLOT" ? RespValue.Create([]) : reply)];
    }
}
