using System.Collections.Concurrent;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Sets cluster-allow-replica-migration to no while a master is emptied, and restores it afterwards. With yes, a master
/// that gives up its last slot, and its replicas, would become replicas of the new owner, discard their data and copy
/// the owner's data (hazard 14). If this run is killed, the next run restores the value.
/// </summary>
internal sealed class ReplicaMigrationGuard(INodes nodes)
{
    private static readonly TimeSpan s_restoreTimeout = TimeSpan.FromSeconds(5);
    private readonly List<Member> _changed = [];
    private readonly ConcurrentBag<string> _marked = [];

    public async Task SetAsync(IEnumerable<Member> members, CancellationToken cancellationToken)
    {
        _changed.AddRange(members);
        await Task.WhenAll(_changed.Select(member => SetAsync(member, cancellationToken)));
    }

    /// <summary>Sets cluster-allow-replica-migration to yes again, even if the move was cancelled.</summary>
    /// <param name="mayStillMove">
    /// Whether the servers may still be moving slots. If so, replica migration stays off at members with a marker, and
    /// a later run turns it on again.
    /// </param>
    public async Task RestoreAsync(bool mayStillMove = false)
    {
        await RestoreAsync(nodes, _changed.Where(member => !mayStillMove || !_marked.Contains(member.Name)));
        _changed.Clear();
    }

    /// <summary>
    /// Turns cluster-allow-replica-migration on again after a killed run. Does nothing while slots are open or being
    /// moved, because that run may then still be active.
    /// </summary>
    public static async Task RestoreAfterKilledRunAsync(INodes nodes, ObservedCluster observed)
    {
        if (observed.Live.Any(view => !view.Self.OpenSlots.IsEmpty || !view.SlotTasks.IsEmpty))
            return;
        await RestoreAsync(nodes, observed.Live.Where(view => view.IsRoleKept).Select(view => view.Member));
    }

    /// <summary>
    /// Turns cluster-allow-replica-migration off. The marker is written before this change and deleted after it is
    /// reverted, so that a kill never leaves the change without a marker. If a server accepts no marker (because of its
    /// version or ACL), the change is made anyway: keeping the roles is more important.
    /// </summary>
    private async Task SetAsync(Member member, CancellationToken cancellationToken)
    {
        var set = RespCommand.Create("CONFIG", "SET", ReplicaMigrationMarker.Setting, "no");
        var template = await TemplateAsync(nodes, member, cancellationToken);
        if (template is not null)
        {
            var setMarker = RespCommand.Create(
                "CONFIG", "SET", ReplicaMigrationMarker.Holder, ReplicaMigrationMarker.With(template));
            var replies = await nodes.SendAsync(member, [setMarker], default, cancellationToken);
            if (!replies[0].IsError)
                _marked.Add(member.Name);
        }
        await nodes.ExecuteAsync(member, [set], cancellationToken);
    }

    private static async Task RestoreAsync(INodes nodes, IEnumerable<Member> members)
    {
        using var deadline = new CancellationTokenSource(s_restoreTimeout, nodes.Time);
        await Task.WhenAll(members.Select(async member =>
        {
            try
            {
                var template = await TemplateAsync(nodes, member, deadline.Token);
                await nodes.ExecuteAsync(
                    member, [RespCommand.Create("CONFIG", "SET", ReplicaMigrationMarker.Setting, "yes")],
                    deadline.Token);
                if (template is null || !ReplicaMigrationMarker.Has(template))
                    return;
                await nodes.ExecuteAsync(member,
                    [RespCommand.Create(
                        "CONFIG", "SET", ReplicaMigrationMarker.Holder, ReplicaMigrationMarker.Without(template))],
                    deadline.Token);
            }
            catch (Exception exception)
                when (exception.IsRequestFailure() || exception is OperationCanceledException)
            {
                // A member that is gone has nothing to restore, and a member that restarts reads its configuration file
                // again.
            }
        }));
    }

    private static async Task<string?> TemplateAsync(
        INodes nodes, Member member, CancellationToken cancellationToken) =>
        ReplicaMigrationMarker.Template(
            (await nodes.SendAsync(member, [ReplicaMigrationMarker.ReadCommand], default, cancellationToken))[0]);
}
