using System.Collections.Immutable;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Cluster.Removal;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Placement.Spreading;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Placement;

/// <summary>Spreads the masters of a Redis Cluster over nodes and zones, with switchovers that lose no write.</summary>
/// <param name="places">The places of the members by their names, as far as they are known.</param>
/// <param name="unfit">The names of the members that must not be promoted, for example on a cordoned node.</param>
public sealed class MasterSpreader(INodes nodes, IReadOnlyDictionary<string, Place> places, IReadOnlySet<string> unfit)
{
    private const string NoFailover = "cluster-replica-no-failover";

    private static readonly RespCommand[] s_commands =
    [
        RespCommand.Create("CLUSTER", "INFO"), RespCommand.Create("INFO"),
        RespCommand.Create("CONFIG", "GET", NoFailover), RespCommand.Create("CONFIG", "GET", ReplicaLink.PingSetting),
    ];

    /// <summary>The switchovers that remove single points of failure. Nothing is changed.</summary>
    /// <exception cref="RedisConnectionException">An observed member doesn't answer any more.</exception>
    /// <exception cref="RedisErrorException">A member refuses a question.</exception>
    public async Task<ImmutableArray<PlannedSwitchover>> PlanAsync(
        ObservedCluster observed, CancellationToken cancellationToken)
    {
        var reports = new Dictionary<string, RoleReport>();
        // Replicas come first: see RoleReport.CanReplace.
        foreach (var views in observed.Live.GroupBy(view => view.Self.IsMaster).OrderBy(views => views.Key))
        {
            var answers = await Task.WhenAll(views.Select(view => ReadAsync(view, cancellationToken)));
            foreach (var (view, answer) in views.Zip(answers))
                reports[view.Member.Name] = answer;
        }

        return SpreadPlanner.Plan(reports);
    }

    /// <summary>
    /// Makes the switchovers one after another, and stops at the first failure, because later switchovers may need the
    /// room that it should have made. Its lock keeps agents and other runs from changing roles or slots meanwhile.
    /// </summary>
    /// <param name="observed">The observation from which the switchovers were planned.</param>
    /// <param name="done">Receives each switchover that has succeeded.</param>
    /// <exception cref="TimeoutException">A replica wasn't promoted in time, so its master has stayed.</exception>
    /// <exception cref="IOException">A replica isn't a current copy of its master any more.</exception>
    /// <exception cref="Redis.Diagnostics.DiagnosticException">Another run is changing the cluster.</exception>
    public async Task RunAsync(
        string where, ObservedCluster observed, IEnumerable<PlannedSwitchover> plan, Action<PlannedSwitchover> done,
        CancellationToken cancellationToken)
    {
        var members = observed.Live.ToDictionary(view => view.Member.Name, view => view.Member);
        var locked = new MigrationLock(nodes, where, members.Values, options: null, report: null);
        var executor = new DrainExecutor(locked, observed, new DrainOptions());
        try
        {
            await locked.EnterAsync(cancellationToken);
            foreach (var step in plan)
            {
                var master = members[step.Master.Name];
                var replica = members[step.Replica.Name];
                await RequireCopyAsync(replica, master, cancellationToken);
                await executor.RunAsync(new RemovalStep.Switchover(master, [replica]), cancellationToken);
                done(step);
            }
        }
        finally
        {
            await locked.LeaveAsync();
        }
    }

    private async Task RequireCopyAsync(Member replica, Member master, CancellationToken cancellationToken)
    {
        var views = await nodes.ObserveAsync([replica, master], cancellationToken);
        if (views.Unreachable.FirstOrDefault() is { } unreachable)
            throw new IOException($"{unreachable.Member.Name} doesn't answer: {unreachable.Detail}");
        var copy = await ReadAsync(views.ViewOf(replica)!, cancellationToken);
        var original = await ReadAsync(views.ViewOf(master)!, cancellationToken);
        if (!copy.CanReplace(original))
            throw new IOException($"{replica.Name} isn't a current copy of {master.Name} any more");
    }

    private async Task<RoleReport> ReadAsync(NodeView.Live view, CancellationToken cancellationToken)
    {
        var replies = await nodes.ExecuteAsync(view.Member, s_commands, cancellationToken);
        var info = InfoText.Parse($"{replies[0].Text}\n{replies[1].Text}");
        var declines = replies[2].Items[1].Text == "yes";
        var hasDiskError = info.Text("aof_last_write_status") == "err" || info.Text("rdb_last_bgsave_status") == "err";
        var report = RoleReport.From(view.Self, info, pingSeconds: (int)replies[3].Items[1].Integer);
        return report with
        {
            Place = places.GetValueOrDefault(view.Member.Name),
            IsMovingSlots = report.IsMovingSlots || !view.SlotTasks.IsEmpty,
            Declines = declines || hasDiskError || unfit.Contains(view.Member.Name),
        };
    }
}
