using RedisInfra.Agent.Tests.Harness;

namespace RedisInfra.Agent.Tests.Servers;

/// <summary>One standalone server, its agent, and a client.</summary>
internal sealed class ServerWorld : World
{
    public ServerWorld(int seed) : base(seed)
    {
        Server = new(this);
        Server.Declare(seed % 2 == 0 ? Persistence.Aof : Persistence.Snapshots);
        Begin(Run());
    }

    public StandaloneServer Server { get; }

    private IEnumerable<int> Run()
    {
        while (true)
        {
            Server.RunKubelet();
            Server.Tick();
            yield return Between(20, 400);
        }
    }
}
