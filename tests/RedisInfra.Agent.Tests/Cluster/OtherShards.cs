using RedisInfra.Admin.Tests.Cluster.Simulation.Commands;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Tests.Cluster;

/// <summary>All other shards, as one server without an agent. It votes, and knows who has the slots.</summary>
internal sealed class OtherShards : SimulatedPod
{
    private readonly ShardWorld _world;

    public OtherShards(ShardWorld world) : base(world, "others", ServerKind.Cluster)
    {
        _world = world;
        PassGate();
    }

    public Claim Known { get; set; } = new(0, 1);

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
        ["CLUSTER", "NODES"] => RespValue.Bulk(_world.NodesOf(this, Known)),
        ["CLUSTER", "INFO"] => RespValue.Bulk($"cluster_current_epoch:{Known.Epoch}"),
        _ => null,
    };
}
