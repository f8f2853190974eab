using System.Diagnostics;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using Xunit.Abstractions;

namespace Redis.Tests.Cluster.Migration;

/// <summary>
/// kill -9 of a server that slots leave or go to, at drawn points of a move; its replica takes over, it comes back
/// with its data or without, and a run after that finishes. Few in CI; the whole count:
/// REDISINFRA_ALL_KILLS=1 ./redisinfra test migration.
/// </summary>
public sealed class ServerKillTests(ITestOutputHelper output)
{
    private const int Seed = 20261127;

    /// <summary>
    /// Longer than this machine may stall: a master that is failed over while it lives loses what it hadn't sent on,
    /// and with it keys that were just moved to it.
    /// </summary>
    private const int NodeTimeoutMs = 5000;
    private static readonly int s_kills = KillRun.IsWhole ? 20 : 3;
    private static readonly TimeSpan s_deadline = TimeSpan.FromSeconds(120 + (75 * s_kills));

    /// <summary>Runs that end before anything is killed, for each that doesn't.</summary>
    private const int MaxMissed = 6;

    /// <summary>Some node timeouts: elections that fail are tried again.</summary>
    private static readonly TimeSpan s_election = TimeSpan.FromSeconds(40);

    /// <summary>How a server comes back.</summary>
    private enum Return
    {
        /// <summary>Without data, when its replica has taken over.</summary>
        Empty,

        /// <summary>With its data, when its replica has taken over.</summary>
        Persisted,

        /// <summary>With its data, before anybody has noticed, or while a vote goes on.</summary>
        AtOnce,
    }

    [Fact]
    public async Task Rebalance_AServerIsKilled_TheNextRunFinishesAndNoAcknowledgedWriteIsLost()
    {
        await using var cluster = await MoveCluster.StartAsync(replicas: 1, deadline: s_deadline,
            // A replica that servers lend to a shard without one makes another pair of it for good.
            extra: ["--appendonly", "yes", "--cluster-node-timeout", $"{NodeTimeoutMs}",
                "--cluster-migration-barrier", "9"]);
        foreach (var member in cluster.Members)
            await cluster.SendAsync(member, "CONFIG", "SET", "cluster-node-timeout", $"{NodeTimeoutMs}");
        await cluster.Keys.FillAsync(9000);
        foreach (var shard in Enumerable.Range(0, 4))
            await cluster.SendAsync(cluster.Master(shard), "WAIT", "1", "10000");
        await using var writer = new AcknowledgedWriter(cluster.Servers.Connect(cluster.Access), cluster.Members);
        writer.Start();
        var random = new Random(Seed);
        var run = new KillRun(cluster, random);
        var kills = 0;
        var missed = 0;
        for (var turn = 0; kills < s_kills && missed <= MaxMissed * s_kills; turn++)
        {
            var isOut = turn % 2 == 0;
            var move = run.Move(isOut, turn / 2);
            await run.UntilUpAsync();
            using var process = MovingProcess.Start(move);
            var isKilled = await run.MomentAsync(process, isOut) && await HitAsync(cluster, random, kills);
            if (isKilled)
                kills++;
            else
                missed++;
            var exit = await process.EndAsync(cluster.Token);
            output.WriteLine($"  the run that saw it ended with {exit}");
            // Whether the run that saw it has come through or given up: another one finds nothing that it can't end.
            await run.UntilUpAsync();
            await MovingProcess.CompleteAsync(move, cluster.Token);
            await run.AssertWellAsync(isOut);
        }
        var known = writer.Known;
        var lost = await writer.StopAsync(cluster.Token);
        output.WriteLine($"{kills} killed, {missed} missed; {known} writes acknowledged by a replica as well, "
            + $"{writer.Failed} failed, {lost.Count} lost");
        Assert.Equal(s_kills, kills);
        Assert.True(lost.Count == 0, string.Join('\n', lost.Take(20)));
    }

    /// <summary>Kills one that has a part in the move now, and brings it back.</summary>
    private async Task<bool> HitAsync(MoveCluster cluster, Random random, int kill)
    {
        var isSource = random.Next(2) == 0;
        var how = (Return)(kill % 3);
        var masters = (await cluster.ObserveAsync()).Live.Where(view => view.Self.IsMaster).ToList();
        var direction = isSource ? OpenSlotDirection.Migrating : OpenSlotDirection.Importing;
        var parts = masters.Where(
            view => view.Self.OpenSlots.Any(slot => slot.Direction == direction)).ToList();
        if (parts.Count == 0)
            return false;
        var victim = parts[random.Next(parts.Count)];
        // A master without slots has no successor: without its data, keys that are on their way would be gone.
        var hasHeir = !victim.Self.Slots.IsEmpty;
        if (!hasHeir)
            how = Return.AtOnce;
        output.WriteLine($"kill {kill}: {victim.Member.Name}, a {(isSource ? "source" : "destination")} with "
            + $"{victim.Self.Slots.Count} slots and {victim.Self.OpenSlots.Length} open, comes back {how}");
        var server = cluster.Servers.Of(victim.Member);
        server.Kill();
        // A replica that was itself just brought back may not be let: then the server comes back with its data.
        if (how != Return.AtOnce && !await IsSucceededAsync(cluster, victim.Member))
            how = Return.AtOnce;
        if (how == Return.Empty)
            Directory.Delete(Path.Combine(server.Folder, "appendonlydir"), recursive: true);
        server.Restart();
        await server.WaitUntilListeningAsync(cluster.Token);
        return true;
    }

    private static async Task<bool> IsSucceededAsync(MoveCluster cluster, Member dead)
    {
        var heir = cluster.Members.Single(member => member.Shard == dead.Shard && member != dead);
        var start = Stopwatch.GetTimestamp();
        while (await cluster.Nodes.ObserveAsync(heir, cluster.Token) is not NodeView.Live { Self.IsMaster: true })
        {
            if (Stopwatch.GetElapsedTime(start) > s_election)
                return false;
            await Task.Delay(20, cluster.Token);
        }
        return true;
    }
}
