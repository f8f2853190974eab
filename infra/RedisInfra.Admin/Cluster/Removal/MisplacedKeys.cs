using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Removal;

/// <summary>
/// Deletes <see cref="Leftovers"/> at a leaving member that owns no slots, if every such key also exists at the owner
/// of its slot.
/// </summary>
internal sealed class MisplacedKeys(INodes nodes, RemovalRequest request, AgentCaller? callAgent)
{
    private const int MaxShownKeys = 5;

    /// <summary>
    /// Empties the member and returns null, or returns the reason why it must not be emptied. Also returns null,
    /// without emptying it, if the cluster must be observed again.
    /// </summary>
    public async Task<Diagnostic?> DropAsync(Member member, CancellationToken cancellationToken)
    {
        var observed = await nodes.ObserveAsync(request.Staying.Members, cancellationToken);
        if (observed.Unreachable.Any() || observed.Live.Any(view => !view.Self.OpenSlots.IsEmpty))
            return null;
        if (!await TakesNoWritesAsync(member, cancellationToken))
            return null;
        var keys = await Leftovers.ListAsync(nodes, member, SlotSet.All, cancellationToken);
        if (keys.Count > Leftovers.MaxKeys)
            return Refusal(member, keys.Count, "too many to compare");
        var missing = new List<HeldKey>();
        foreach (var group in keys.GroupBy(key => Owner(observed, key.Slot)))
        {
            if (group.Key is not { } owner)
                return null;
            missing.AddRange(await Leftovers.MissingAsync(nodes, owner, group, cancellationToken));
        }
        if (missing.Count > 0)
        {
            var names = string.Join(", ", missing.Take(MaxShownKeys).Select(key => KeyText.Format(key.Name.Span)));
            var more = missing.Count > MaxShownKeys ? ", …" : "";
            return Refusal(member, keys.Count,
                $"of which the slots' owners lack {missing.Count}: {names}{more}");
        }

        var shard = request.Leaving.Where(other => other.Shard == member.Shard).Select(other => other.Name);
        await callAgent.AnnounceFlushAsync(shard, cancellationToken);

        // Checking again ensures that no new key has arrived: a write needs a slot that the member owns or has open.
        if (await TakesNoWritesAsync(member, cancellationToken))
            await nodes.ExecuteAsync(member, [RespCommand.Create("FLUSHALL")], cancellationToken);
        return null;
    }

    /// <summary>Whether no one can write to the member: it owns, imports and migrates no slot.</summary>
    private async Task<bool> TakesNoWritesAsync(Member member, CancellationToken cancellationToken) =>
        await nodes.ObserveAsync(member, cancellationToken) is NodeView.Live
        {
            Self: { IsMaster: true, Slots.IsEmpty: true, OpenSlots.IsEmpty: true }, SlotTasks.IsEmpty: true,
        };

    private static Member? Owner(ObservedCluster observed, int slot)
    {
        var owners = observed.Live.Where(view => view.Self.IsMaster && view.Self.Slots.Contains(slot)).ToList();
        return owners.Count == 1 ? owners[0].Member : null;
    }

    private Diagnostic Refusal(Member member, int keys, string details) => ClusterErrors.StrandedKeys.At(
        $"Redis Cluster \"{request.Staying.Name}\", member {member.Name}",
        $"This member owns no slots any more, and still has {Amounts.Count(keys, "key")}, {details}.",
        remedy: $"{DestructiveAdvice.DeleteKeysOfSlots(member.Name)}. Then run the command again.");
}
