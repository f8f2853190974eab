using System.Text;
using RedisInfra.Admin.Tests.Cluster.Simulation.Commands;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Agent.Twemproxy.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>A proxy. Its script stays at the gate, and starts nutcracker with the file that the agent names.</summary>
internal sealed class ProxyPod(PoolDeployment pool, int ordinal)
    : ManagedPod(pool, $"proxy-{ordinal}", ServerKind.Proxy)
{
    private Running? _nutcracker;
    private int _starts;

    /// <summary>The ring of the running nutcracker; null if none runs.</summary>
    public RingPool? Ring => Listens ? _nutcracker!.Ring.Pool : null;

    public override bool Listens => _nutcracker is not null && _nutcracker.Script == Process;

    /// <summary>Mounts the nutcracker.yml for the next pod.</summary>
    public void Declare(RingPool ring) =>
        Files.Put(PodLayout.ProxyConfig, $"{ring.Name}:\n  listen: 0.0.0.0:22121\n{RingFenceText.Lines(ring)}");

    /// <summary>The shard that gets a request for a key; null if the request fails.</summary>
    public RedisMember? Route(string key)
    {
        if (!Listens)
            return null;

        var ring = _nutcracker!.Ring;
        var shard = (RedisMember)World.FindPod(ring.Servers[ring.IndexOf(Encoding.ASCII.GetBytes(key))].Host)!;
        return shard.Serves ? shard : null;
    }

    public override string? Variable(string name) => name == PodLayout.StatsPort ? "22222" : base.Variable(name);

    public override IEnumerable<ProcessEntry> ListProcesses() => Listens ? [_nutcracker!.Entry] : [];

    public override void KillProcess(int id) => _nutcracker = null;

    public override Stream? AcceptStream() => Listens ? Stream.Null : null;

    public override void ReadFromGate(string text)
    {
        if (text == "")
            return;
        if (Listens || text.Split(' ') is not ["nutcracker", "-c", var file, ..] arguments)
            throw World.Fail($"{Host} can't run {text}");

        var served = ProxyPool.Parse(Files.Read(file)!).Single();
        var ring = RingFenceText.ReadLines(served.Name, served.Ring.Split('\n'))!;
        _nutcracker = new(Process!, new(1_000 + ++_starts, arguments), pool.KeyRingOf(ring));
        World.Log($"{Host} serves {ring.Servers.Length} shards");
        pool.CheckOneRing();
    }

    protected override RespValue? ExecuteOwn(string[] words) => words switch
    {
        ["PING"] => Replies.Simple("PONG"),
        ["GET", var key] => Route(key) is null ? Replies.Error("ERR Connection refused") : RespValue.Null,
        _ => null,
    };

    protected override void OnStart() => throw World.Fail($"the script of {Host} has left the gate");

    protected override void OnExit()
    {
    }

    private sealed record Running(ServerProcess Script, ProcessEntry Entry, KeyRing Ring);
}
