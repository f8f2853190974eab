using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// A master's reply to CLUSTER NODES. Lines are only parsed when needed, because every master lists every member.
/// </summary>
internal sealed record MasterView(Member Member, string Text)
{
    public NodeRecord Self { get; } = ClusterNodesText.Find(Text, "myself", record => record.IsMyself)
        ?? throw new MoveTroubleException($"{Member.Name} doesn't list itself");

    public NodeRecord? Find(NodeId id) => ClusterNodesText.Find(Text, id.Value, record => record.Id == id);
}

/// <summary>Compares what all masters report of owners and epochs. Pure.</summary>
internal sealed class MasterViews(IReadOnlyList<MasterView> views)
{
    /// <summary>Why the next window can't be committed yet; null if all masters agree.</summary>
    /// <exception cref="MoveTroubleException">The destination doesn't own the slots.</exception>
    public string? Disagreement(SlotWindow window)
    {
        var owner = views.First(view => view.Member.Name == window.To.Name).Self;
        if (WindowRoles.OwnerProblem([owner], window) is { } lost)
            throw new MoveTroubleException(lost);

        var epochs = new Dictionary<long, string>();
        foreach (var view in views)
        {
            if (view.Self.IsMaster && !epochs.TryAdd(view.Self.ConfigEpoch, view.Member.Name))
                return $"{view.Member.Name} and {epochs[view.Self.ConfigEpoch]} have the same epoch";
        }
        return UnawareOfOwner(window).FirstOrDefault() is { } unaware
            ? $"{unaware.Name} doesn't know the new owner of {window}" : null;
    }

    public IEnumerable<Member> UnawareOfOwner(SlotWindow window)
    {
        var slots = SlotSet.FromSlots(window.Slots);
        return views.Where(view => view.Find(window.ToId) is not { } owner || !slots.Except(owner.Slots).IsEmpty)
            .Select(view => view.Member);
    }

    public Member? UnawareOfEpoch(NodeRecord node)
    {
        return views.FirstOrDefault(view => !KnowsEpoch(view))?.Member;

        bool KnowsEpoch(MasterView view) => view.Find(node.Id) is { } known && known.ConfigEpoch >= node.ConfigEpoch;
    }
}
