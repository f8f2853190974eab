using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// The masters for which a plan was made, and what they know about each other while the plan is carried out.
/// </summary>
internal sealed class ClusterMasters(MoveContext context, ObservedCluster observed)
{
    private readonly ImmutableArray<NodeView.Live> _masters = [.. observed.Live.Where(view => view.Self.IsMaster)];
    private readonly CommitGate _queryGate = new();
    private (int Round, MasterViews? Views) _last;
    private int _rounds;

    /// <summary>A master's view when the plan was made.</summary>
    public NodeView.Live ViewOf(Member member) => _masters.FirstOrDefault(view => view.Member.Name == member.Name)
        ?? throw new MoveTroubleException($"{member.Name} isn't a master any more");

    /// <summary>A window between two masters, with the ids that they had when the plan was made.</summary>
    public SlotWindow CreateWindow(Member from, Member to, ImmutableArray<int> slots, double bytesPerKey) =>
        new(from, ViewOf(from).Self.Id, to, ViewOf(to).Self.Id, slots, bytesPerKey);

    /// <summary>A master's replicas when the plan was made.</summary>
    public IEnumerable<Member> ReplicasOf(Member master) =>
        observed.ReplicasOf(ViewOf(master).Self.Id).Select(view => view.Member);

    /// <summary>A slot's owner when the plan was made.</summary>
    public Member OwnerOf(int slot) =>
        _masters.Where(view => view.Self.Slots.Contains(slot)).MaxBy(view => view.Self.ConfigEpoch)?.Member
        ?? throw new MoveTroubleException($"slot {slot} has no owner");

    /// <summary>Waits until all masters know the new owner and no two have the same epoch (hazard 8).</summary>
    /// <param name="window">The slots that have a new owner.</param>
    /// <param name="tell">Tells a master that has missed the new owner's announcement; null to only wait.</param>
    /// <exception cref="MoveTroubleException">The slots have another owner now, as after a failover.</exception>
    public async Task AgreeAsync(SlotWindow window, Func<Member, Task>? tell = null)
    {
        var wait = context.StartWait($"all masters to know that {window.To.Name} owns its new slots");
        for (var round = 0; ; round++)
        {
            var views = await QueryViewsAsync();
            if (views.Disagreement(window) is not { } problem)
                return;
            context.Tally.WaitReason = problem;
            // The first query often overtakes the announcement, so the second follows at once.
            if (round == 1 && tell is not null)
                await Task.WhenAll(views.UnawareOfOwner(window).Select(tell));
            else if (round > 0)
                await wait.PauseAsync(context.Abort);
        }
    }

    /// <summary>
    /// Finds a master that doesn't know the config epoch in this record; null if all masters know it. Masters save the
    /// epochs that they hear of, so they are only queried again if their last replies lack the epoch.
    /// </summary>
    public async Task<Member?> UnawareOfEpochAsync(NodeRecord node)
    {
        if (_last.Views is { } last && last.UnawareOfEpoch(node) is null)
            return null;
        var views = await QueryViewsAsync();
        return views.UnawareOfEpoch(node);
    }

    /// <summary>Reads views that are newer than this call. Callers that wait together share one query.</summary>
    private async Task<MasterViews> QueryViewsAsync()
    {
        var roundsBeforeCall = Volatile.Read(ref _rounds);
        await _queryGate.EnterAsync();
        try
        {
            if (_last.Round <= roundsBeforeCall)
            {
                var round = Interlocked.Increment(ref _rounds);
                var replies = await Task.WhenAll(
                    _masters.Select(view => context.ExecuteAsync(view.Member, [SlotCommands.Nodes])));
                var views = _masters.Select((view, i) => new MasterView(view.Member, replies[i][0].Text));
                _last = (round, new MasterViews([.. views]));
            }
            return _last.Views!;
        }
        finally
        {
            _queryGate.Leave();
        }
    }
}
