using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Harness;

/// <summary>A master that is far ahead of its replicas, and whose AOF is damaged at its very end.</summary>
internal static class DamagedLead
{
    /// <summary>A key that only the master has, before the damage.</summary>
    public const string Key = "{b}:ahead";

    private const int Stop = 19, Continue = 18;

    /// <summary>Leaves the master's pod killed.</summary>
    public static async Task ArrangeAsync(LocalPod master, LocalPod[] replicas, CancellationToken deadline)
    {
        Assert.All(replicas, replica => Assert.Equal(0, Signals.Kill(replica.Server!.Id, Stop)));

        // More than the sockets can hold.
        foreach (var _ in Enumerable.Range(0, 30))
            await master.SendAsync(deadline, RespCommand.Create("SET", Key, new string('x', 1_000_000)));
        await master.SendAsync(deadline, RespCommand.Create("SET", Key, "kept"));
        foreach (var replica in replicas)
            await replica.UntilLoggedAsync("this replica lacks writes", deadline);

        await master.KillAsync(deadline);
        var aof = Directory.GetFiles($"{master.Store}/appendonlydir", "*.incr.aof").Max()!;
        await File.AppendAllTextAsync(aof, "damaged\r\n", deadline);
        Assert.All(replicas, replica => Assert.Equal(0, Signals.Kill(replica.Server!.Id, Continue)));
    }

    public static async Task RepairAsync(LocalPod master, CancellationToken deadline)
    {
        await master.UntilLoggedAsync("redisinfra repair data", deadline);
        var reply = await master.CallAsync(new AgentCall.Repair(Discard: false), deadline);
        Assert.StartsWith("repaired", reply.Message);
    }
}
