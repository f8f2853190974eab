using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Placement;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Placement;

/// <summary>
/// Spreads the masters of a Redis Cluster over nodes and zones at once, by asking their agents for switchovers.
/// </summary>
/// <param name="places">The places of the members by their names, as far as they are known.</param>
/// <param name="unfit">The names of the members that must not be promoted, for example on a cordoned node.</param>
public sealed class MasterSpreader(INodes nodes, IReadOnlyDictionary<string, Place> places, IReadOnlySet<string> unfit)
{
    /// <summary>
    /// Redis gives a switchover up after 5 s. A master that has voted for it only votes again after twice the
    /// cluster-node-timeout, so by default the third attempt may be the first that can succeed.
    /// </summary>
    private const int MaxAttempts = 3;

    private static readonly RespCommand[] s_commands =
    [
        RespCommand.Create("CLUSTER", "INFO"), RespCommand.Create("INFO"),
        RespCommand.Create("CONFIG", "GET", "cluster-replica-no-failover"),
        RespCommand.Create("CONFIG", "GET", ReplicaLink.PingSetting),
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

        return MasterSpread.PlanSwitchovers(reports);
    }

    /// <summary>
    /// Makes the switchovers one after another. The rest is planned again if a switchover times out, because later
    /// switchovers may need the room that it should have made. Any other failure ends the run.
    /// </summary>
    /// <param name="observed">The observation from which the switchovers were planned.</param>
    /// <param name="done">Receives each switchover that has succeeded.</param>
    /// <exception cref="TimeoutException">A replica wasn't promoted in time, so its master has stayed.</exception>
    /// <exception cref="IOException">A replica isn't a current copy of its master any more.</exception>
    public async Task RunAsync(
        AgentSwitchover switchover, ObservedCluster observed, IEnumerable<PlannedSwitchover> plan,
        Action<PlannedSwitchover> done, CancellationToken cancellationToken)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                foreach (var step in plan)
                {
                    var replica = await RequireCopyAsync(step, observed, cancellationToken);
                    await switchover.RunAsync(step.Master.Name, new(replica.Id), cancellationToken);
                    done(step);
                }

                return;
            }
            catch (TimeoutException) when (attempt < MaxAttempts)
            {
                plan = await PlanAgainAsync(observed, cancellationToken);
                if (!plan.Any())
                    throw; // The replica may be unfit now, and then the masters aren't spread.
            }
        }
    }

    /// <returns>No switchovers if a member has become unreachable.</returns>
    private async Task<ImmutableArray<PlannedSwitchover>> PlanAgainAsync(
        ObservedCluster before, CancellationToken cancellationToken)
    {
        var members = before.Live.Select(view => view.Member).ToList();
        var now = await nodes.ObserveAsync(members, cancellationToken);
        return now.Unreachable.Any() ? [] : await PlanAsync(now, cancellationToken);
    }

    /// <summary>The plan may be minutes old by now, so both members are asked again.</summary>
    /// <returns>The report of the replica.</returns>
    private async Task<RoleReport> RequireCopyAsync(
        PlannedSwitchover step, ObservedCluster planned, CancellationToken cancellationToken)
    {
        var replica = await ReadAgainAsync(step.Replica.Name);
        var master = await ReadAgainAsync(step.Master.Name);
        return replica.CanReplace(master) ? replica : throw new IOException(
            $"{step.Replica.Name} isn't a current copy of {step.Master.Name}, or may not be promoted");

        async Task<RoleReport> ReadAgainAsync(string name)
        {
            var member = planned.Live.Single(view => view.Member.Name == name).Member;
            return await nodes.ObserveAsync(member, cancellationToken) is NodeView.Live view
                ? await ReadAsync(view, cancellationToken)
                : throw new IOException($"{name} doesn't answer");
        }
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
