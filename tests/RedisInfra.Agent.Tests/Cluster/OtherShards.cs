using RedisInfra.Admin.Tests.Cluster.Simulation.Commands;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Tests.Cluster;

/// <summary>The master of another shard, without an agent. It votes, and knows who has the slots.</summary>
internal sealed class OtherShards : SimulatedPod
{
    private readonly ShardWorld _world;

    public OtherShards(ShardWorld world, string host) : base(world, host, ServerKind.Cluster)
    {
        _world = world;
        PassGate();
    }

    protected override void OnStart()
    {
    }

    protected override void OnExit()
    {
    }

    protected override void ShutDown()
    {
    }

    protected override string Info(string section) => "";

    protected override RespValue? ExecuteOwn(string[] words) => words switch
    {
        ["PING"] => Replies.Ok,
        ["CLUSTER", "NODES"] => RespValue.Bulk(_world.NodesOf(this, _world.Known)),
        ["CLUSTER", "INFO"] => RespValue.Bulk($"cluster_current_epoch:{_world.Known.Epoch}"),
        _ => null,
    };
}
