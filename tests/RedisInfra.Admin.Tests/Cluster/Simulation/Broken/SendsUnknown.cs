using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Tests.Cluster.Simulation.Processes;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Tests.Cluster.Simulation.Broken;

/// <summary>A command that the simulation doesn't know goes along with each batch; its error is overlooked.</summary>
internal sealed class SendsUnknown(SimulatedProcess process, string[] words) : BrokenNodes(process)
{
    public override async Task<RespValue[]> SendAsync(
        Member member, IReadOnlyList<RespCommand> commands, SendOptions options, CancellationToken cancellationToken)
    {
        var replies = await base.SendAsync(
            member, [.. commands, RespCommand.Create(words)], options, cancellationToken);
        return replies[..^1];
    }
}
