using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>
/// Compares every node's view with what each node reports about itself, in one pass: 1,000 nodes have a million
/// records.
/// </summary>
internal sealed class ViewScan
{
    private readonly RebalanceInput _input;
    private readonly SlotSet _open;
    private readonly Dictionary<NodeId, Undeclared> _undeclared = new(NodeIdComparer.Instance);

    private ViewScan(RebalanceInput input)
    {
        _input = input;
        _open = SlotSet.FromSlots(input.Live.Where(view => view.Self.IsMaster)
            .SelectMany(view => view.Self.OpenSlots).Select(open => open.Slot));
        foreach (var view in input.Live)
            Read(view);
    }

    /// <summary>The first disagreement about membership, links or roles, or null.</summary>
    public string? Unsettled { get; private set; }

    /// <summary>The first disagreement about slots that aren't open, or null.</summary>
    public string? Disputed { get; private set; }

    /// <summary>Undeclared nodes that a member knows.</summary>
    public IEnumerable<Undeclared> UndeclaredPeers => _undeclared.Values.OrderBy(peer => peer.Record.Id);

    public static ViewScan From(RebalanceInput input) => new(input);

    private void Read(NodeView.Live view)
    {
        var known = 0;
        foreach (var record in view.Records)
        {
            if (record.IsMyself)
                continue;
            if (record.IsHandshake)
            {
                Unsettled ??= $"{view.Member.Name} is still meeting {record.Address}";
            }
            else if (!_input.ById.TryGetValue(record.Id, out var other))
            {
                AddUndeclared(view, record);
            }
            else
            {
                known++;
                Compare(view, record, other);
            }
        }
        if (known < _input.ById.Count - 1)
            Unsettled ??= Missing(view);
    }

    private void Compare(NodeView.Live view, NodeRecord record, NodeView.Live other)
    {
        string Finding(string what) => $"{view.Member.Name} {what}";
        var name = other.Member.Name;
        if (record.IsFailing)
            Unsettled ??= Finding($"believes that {name} is down");
        else if (!record.IsConnected)
            Unsettled ??= Finding($"has no bus link to {name}");
        if (record.IsMaster != other.Self.IsMaster || record.Master != other.Self.Master)
            Unsettled ??= Finding($"doesn't know the role of {name} yet");
        if (Disputed is not null || record.Slots.Equals(other.Self.Slots))
            return;
        var different = record.Slots.Except(other.Self.Slots).Union(other.Self.Slots.Except(record.Slots));
        if (!different.Except(_open).IsEmpty)
            Disputed = Finding($"reports slots {Text(record.Slots)} for {name}, which claims {Text(other.Self.Slots)}");
    }

    private void AddUndeclared(NodeView.Live view, NodeRecord record)
    {
        _undeclared.TryAdd(record.Id, new Undeclared(record, view.Member.Name));
        if (record.IsFailing || record.IsConnected)
            return;
        Unsettled ??= $"{view.Member.Name} has lost the undeclared {record.Id.Short} and hasn't marked it as "
                + "failed yet";
    }

    private string Missing(NodeView.Live view)
    {
        var known = view.Records.Where(record => !record.IsHandshake).Select(record => record.Id)
            .ToHashSet(NodeIdComparer.Instance);
        var missing = _input.Live.First(other => !known.Contains(other.Self.Id));
        return $"{view.Member.Name} doesn't know {missing.Member.Name} yet";
    }

    private static string Text(SlotSet slots) => slots.IsEmpty ? "none" : slots.ToString();

    /// <summary>A node that isn't among the members.</summary>
    /// <param name="Record">The record of the first member that knows it.</param>
    /// <param name="SeenBy">The first member that knows it.</param>
    public sealed record Undeclared(NodeRecord Record, string SeenBy);
}
