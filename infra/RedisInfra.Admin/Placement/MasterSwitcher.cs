using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Cluster.Removal;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Placement;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Placement;

/// <summary>
/// Makes switchovers in a Redis Cluster. From the first switchover until its disposal, its lock keeps agents and other
/// runs from changing roles or slots: a promoted replica wouldn't know the slots that its master had just opened.
/// </summary>
/// <param name="where">The cluster, for messages.</param>
/// <param name="observed">The observation from which the switchovers were planned.</param>
public sealed class MasterSwitcher(INodes nodes, string where, ObservedCluster observed) : IAsyncDisposable
{
    private const string NoFailover = "cluster-replica-no-failover";

    private static readonly RespCommand[] s_commands =
    [
        RespCommand.Create("CLUSTER", "INFO"), RespCommand.Create("INFO"),
        RespCommand.Create("CONFIG", "GET", NoFailover), RespCommand.Create("CONFIG", "GET", ReplicaLink.PingSetting),
    ];

    private readonly MigrationLock _lock =
        new(nodes, where, observed.Live.Select(view => view.Member), options: null, report: null);

    /// <summary>Promotes a replica without losing a write. Both names are members that were observed.</summary>
    /// <exception cref="TimeoutException">The replica wasn't promoted in time, so its master has stayed.</exception>
    /// <exception cref="IOException">The replica isn't a current copy, or may not be promoted.</exception>
    /// <exception cref="Redis.Diagnostics.DiagnosticException">Another run is changing the cluster.</exception>
    public async Task SwitchOverAsync(string masterName, string replicaName, CancellationToken cancellationToken)
    {
        if (!_lock.IsHeld)
            await _lock.EnterAsync(cancellationToken);
        var master = _lock.Members.Single(member => member.Name == masterName);
        var replica = _lock.Members.Single(member => member.Name == replicaName);
        await RequireCopyAsync(replica, master, cancellationToken);
        await new DrainExecutor(_lock, observed, new DrainOptions())
            .RunAsync(new RemovalStep.Switchover(master, [replica]), cancellationToken);
    }

    /// <summary>Gives up the lock.</summary>
    public async ValueTask DisposeAsync() => await _lock.LeaveAsync();

    internal static async Task<RoleReport> ReadAsync(
        INodes servers, NodeView.Live view, CancellationToken cancellationToken)
    {
        var replies = await servers.ExecuteAsync(view.Member, s_commands, cancellationToken);
        var info = InfoText.Parse($"{replies[0].Text}\n{replies[1].Text}");
        var declines = replies[2].Items[1].Text == "yes";
        var hasDiskError = info.Text("aof_last_write_status") == "err" || info.Text("rdb_last_bgsave_status") == "err";
        var report = RoleReport.From(view.Self, info, pingSeconds: (int)replies[3].Items[1].Integer);
        return report with
        {
            IsMovingSlots = report.IsMovingSlots || !view.SlotTasks.IsEmpty,
            Declines = declines || hasDiskError,
        };
    }

    private async Task RequireCopyAsync(Member replica, Member master, CancellationToken cancellationToken)
    {
        var views = await nodes.ObserveAsync([replica, master], cancellationToken);
        if (views.Unreachable.FirstOrDefault() is { } unreachable)
            throw new IOException($"{unreachable.Member.Name} doesn't answer: {unreachable.Detail}");
        var copy = await ReadAsync(nodes, views.ViewOf(replica)!, cancellationToken);
        var original = await ReadAsync(nodes, views.ViewOf(master)!, cancellationToken);
        if (!copy.CanReplace(original))
            throw new IOException($"{replica.Name} isn't a current copy of {master.Name}, or may not be promoted");
    }
}
