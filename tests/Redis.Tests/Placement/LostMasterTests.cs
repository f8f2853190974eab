using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Formation;
using RedisInfra.Admin.Placement;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Placement.Recovery;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;
using RedisInfra.Redis.Waiting;

namespace Redis.Tests.Placement;

/// <summary>One machine has two of three masters, and the replica of the third master.</summary>
public sealed class LostMasterTests
{
    private static readonly string[] s_lost = ["cache-0-1", "cache-1-0", "cache-2-0"];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Promote_LostMajorityReturns_KeepsAllLaterWrites(bool hasElected)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(180));
        var token = deadline.Token;
        await using var servers = await RedisServers.StartAsync(
            3, 1, "--appendonly", "yes", "--repl-ping-replica-period", "1", "--repl-diskless-sync-delay", "0",
            "--cluster-node-timeout", "2000", "--cluster-replica-validity-factor", "0");
        await using var nodes = servers.Connect(new ClusterAccess
        {
            ConnectTimeout = TimeSpan.FromSeconds(2),
            CommandTimeout = TimeSpan.FromSeconds(2),
        });
        await new ClusterFormer(nodes, DesiredCluster.Create("cache", servers.Members, 2000)).FormAsync(token);
        var lost = servers.Members.Where(member => s_lost.Contains(member.Name)).ToList();
        var survivors = servers.Members.Except(lost).ToList();
        await WriteToEachMasterAsync(nodes, servers.Members, "before", token);
        await UntilAsync(nodes, servers.Members, view => view.KeyCount == 1, token);
        await CreateWait().UntilAsync(
            async () => (await ReadReportsAsync(nodes, servers.Members, token)).Values.All(HasAof), token);

        if (hasElected)
        {
            // The machine is cut off first, and elects its own replica in place of the third master.
            survivors.ForEach(member => servers.Of(member).Kill());
            await UntilAsync(nodes, lost, view => view.Self.HasSlots, token);
            lost.ForEach(member => servers.Of(member).Kill());
            survivors.ForEach(member => servers.Of(member).Restart());
        }
        else
        {
            lost.ForEach(member => servers.Of(member).Suspend());
        }

        var plan = await PlanAsync(nodes, servers.Members, token);
        var promoter = new LostMasterPromoter(nodes, survivors, _ => { });
        await promoter.PromoteAsync(plan, token);
        Assert.True(await promoter.TryRaiseEpochsAsync(token));
        await WriteToEachMasterAsync(nodes, survivors, "after", token);
        foreach (var server in lost.Select(servers.Of))
        {
            if (hasElected)
                server.Restart();
            else
                server.Continue();
        }

        await UntilAsync(nodes, lost, view => view is { Self.IsReplica: true, KeyCount: 2 }, token);
        Assert.Equal("cache-1-1 cache-2-1", string.Join(' ', plan.Promotions.Select(step => step.Replica.Name)));
        await UntilAsync(nodes, survivors, view => view is { Self.HasSlots: true, KeyCount: 2 }, token);
    }

    /// <summary>The plan is refused until the survivors have noticed the loss.</summary>
    private static async Task<ClusterRecovery> PlanAsync(
        INodes nodes, IReadOnlyList<Member> members, CancellationToken token)
    {
        var wait = CreateWait();
        while (true)
        {
            var views = await nodes.ObserveAsync(members, token);
            var reports = await ReadReportsAsync(nodes, views.Live.Select(view => view.Member), token);
            try
            {
                return ClusterRecovery.Plan(views, s_lost, reports);
            }
            catch (DiagnosticException) when (!wait.IsExpired)
            {
                await wait.TryPauseAsync(token);
            }
        }
    }

    private static async Task<Dictionary<string, HealthReport>> ReadReportsAsync(
        INodes nodes, IEnumerable<Member> members, CancellationToken token)
    {
        var reports = new Dictionary<string, HealthReport>();
        foreach (var member in members)
        {
            var replies = await nodes.ExecuteAsync(member, [RespCommand.Create("INFO")], token);
            reports[member.Name] = new HealthReport { Info = replies[0].Text };
        }

        return reports;
    }

    /// <summary>After its first sync, a replica has no AOF until a rewrite has ended.</summary>
    private static bool HasAof(HealthReport report)
    {
        var info = InfoText.Parse(report.Info);
        return info.Number("aof_rewrite_in_progress") == 0 && info.Number("aof_rewrite_scheduled") == 0;
    }

    private static async Task WriteToEachMasterAsync(
        INodes nodes, IReadOnlyList<Member> members, string prefix, CancellationToken token)
    {
        await UntilAsync(nodes, members, view => view.IsStateOk, token);
        foreach (var master in (await nodes.ObserveAsync(members, token)).Live.Where(view => view.Self.HasSlots))
        {
            var key = Enumerable.Range(0, 1000).Select(number => $"{prefix}{number}")
                .First(name => master.Self.Slots.Contains(KeySlot.Compute(name)));
            await nodes.ExecuteAsync(master.Member, [RespCommand.Create("SET", key, "1")], token);
        }
    }

    private static Task UntilAsync(
        INodes nodes, IReadOnlyList<Member> members, Func<NodeView.Live, bool> condition, CancellationToken token) =>
        CreateWait().UntilAsync(
            async () => (await nodes.ObserveAsync(members, token)).Live.Count(condition) == members.Count, token);

    private static Wait CreateWait() =>
        new("the members", TimeSpan.FromSeconds(60), TimeSpan.FromMilliseconds(200), TimeProvider.System);
}
