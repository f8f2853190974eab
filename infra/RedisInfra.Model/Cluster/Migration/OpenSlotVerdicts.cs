using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Migration;

/// <summary>Collects the decisions about slots, and groups equal refusals.</summary>
internal sealed class OpenSlotVerdicts(OpenSlotInput input)
{
    /// <summary>The place of a refusal. Equal refusals are reported once, with their slots after this word.</summary>
    public const string Where = "slots";

    private readonly List<OpenSlotStep> _steps = [];
    private readonly List<(int Slot, Diagnostic Finding)> _refusals = [];
    private readonly List<(string Member, int Slot)> _uncounted = [];
    private readonly List<(int Slot, string Reason)> _unsettled = [];

    public void Announce(OpenSlotCase open, NodeView.Live owner, NodeView.Live source)
    {
        // The source is told first: see redis #7116.
        var others = input.Masters.Where(view => view != owner && view != source && !Knows(view, owner, open.Slot));
        _steps.Add(new OpenSlotStep.Announce(open.Slot, owner.Member,
            [source.Member, .. others.Select(view => view.Member)],
            $"{owner.Member.Name} owns it with a later config epoch than {source.Member.Name}, which holds no keys"));
    }

    public void Close(OpenSlotCase open, NodeView.Live at, string reason) =>
        _steps.Add(new OpenSlotStep.Close(open.Slot, at.Member, reason));

    public void Finish(OpenSlotCase open, NodeView.Live from, NodeView.Live to, string reason) =>
        _steps.Add(new OpenSlotStep.Finish(open.Slot, from.Member, to.Member, reason));

    public void Refuse(OpenSlotCase open, Diagnostic finding) => _refusals.Add((open.Slot, finding));

    public void Uncounted(OpenSlotCase open, NodeView.Live at) => _uncounted.Add((at.Member.Name, open.Slot));

    public void Unsettled(OpenSlotCase open, string reason) => _unsettled.Add((open.Slot, reason));

    public OpenSlotResolution ToResolution()
    {
        var steps = _steps.OrderBy(Rank).ThenBy(Ends, StringComparer.Ordinal).ThenBy(step => step.Slot);
        var refusals = _refusals.GroupBy(refusal => refusal.Finding, refusal => refusal.Slot)
            .Select(slots => slots.Key with { Where = $"{Where} {Slots(slots)}" })
            .OrderBy(refusal => refusal.Code, StringComparer.Ordinal)
            .ThenBy(refusal => refusal.Where, StringComparer.Ordinal);
        return new([.. steps], [.. refusals], Waiting());
    }

    private static bool Knows(NodeView.Live view, NodeView.Live owner, int slot) =>
        view.Records.Any(record => record.Id == owner.Self.Id && record.Slots.Contains(slot));

    /// <summary>Orders steps. A slot that is closed at one end and finished between others is closed first.</summary>
    private static int Rank(OpenSlotStep step) => step switch
    {
        OpenSlotStep.Announce => 0,
        OpenSlotStep.Close => 1,
        _ => 2,
    };

    private static string Ends(OpenSlotStep step) => step switch
    {
        OpenSlotStep.Announce announce => announce.Owner.Name,
        OpenSlotStep.Close close => close.At.Name,
        OpenSlotStep.Finish finish => $"{finish.From.Name} {finish.To.Name}",
        _ => "",
    };

    private static SlotSet Slots(IEnumerable<int> slots) => SlotSet.FromSlots(slots);

    private string? Waiting()
    {
        var unsettled = _unsettled.GroupBy(entry => entry.Reason, entry => entry.Slot)
            .Select(slots => $"{slots.Key}: slots {Slots(slots)}");
        var uncounted = _uncounted.GroupBy(entry => entry.Member, entry => entry.Slot, StringComparer.Ordinal)
            .Select(slots => $"{slots.Key} hasn't reported how many keys it holds of the open slots {Slots(slots)}");
        var reasons = unsettled.Concat(uncounted).Order(StringComparer.Ordinal).ToList();
        return reasons.Count == 0 ? null : string.Join("; ", reasons);
    }
}
