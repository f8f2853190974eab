using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Finds keys of slots that a master doesn't own, while no slot is open. If both the source and the destination of a
/// half-moved slot have failed over, no member knows of the move any more (hazard 7), and keys that had already moved
/// are where no client looks for them. If the owner has the key too, the copy is harmless (<see cref="Leftovers"/>). If
/// the owner lacks it, the key may have been deleted there, or this may be the only copy of an acknowledged write.
/// There is no way to know which, so a person must decide.
/// </summary>
public static class StrandedKeys
{
    private const int MaxShownKeys = 5;
    private const int SlotsAtOnce = 1024;

    /// <summary>
    /// The number of keys must stay the same for this long, because a server may still be deleting moved keys.
    /// </summary>
    private static readonly TimeSpan s_unchangedFor = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// Searches for stranded keys. First the keys in each master's own slots are counted in one transaction; the other
    /// slots are only counted if the master has more keys than that.
    /// </summary>
    /// <param name="where">The cluster, for messages.</param>
    /// <param name="observed">The members' own views.</param>
    /// <param name="holders">The members to check.</param>
    /// <returns>
    /// Findings for a person to decide. Empty if no key is stranded, and also if slots are open, moving or disputed, so
    /// that no answer is possible now.
    /// </returns>
    /// <exception cref="RedisConnectionException">A master doesn't answer any more.</exception>
    public static async Task<ImmutableArray<Diagnostic>> FindAsync(
        INodes nodes, string where, ObservedCluster observed, IEnumerable<Member> holders,
        CancellationToken cancellationToken)
    {
        if (OwnersOf(observed) is not { } owners)
            return [];
        var names = holders.Select(member => member.Name).ToHashSet(StringComparer.Ordinal);
        var masters = observed.Live.Where(view => names.Contains(view.Member.Name)
            && view is { KeyCount: > 0, Self: { IsMaster: true, Slots.IsEmpty: false } }).ToList();
        var deleted = new Wait("the masters to delete moved keys", s_timeout, s_pollInterval, nodes.Time);
        var changed = new Wait("the number of stranded keys to change", s_unchangedFor, s_pollInterval, nodes.Time);
        var last = ImmutableArray<Finding>.Empty;
        while (true)
        {
            var findings = await SearchAsync(nodes, masters, owners, cancellationToken);
            if (findings.IsEmpty)
                return [];
            if (!findings.Select(finding => finding.Count).SequenceEqual(last.Select(finding => finding.Count)))
                changed.Renew();
            if (deleted.IsExpired || !await changed.TryPauseAsync(cancellationToken))
            {
                // If slots have moved since or are being moved, the result isn't valid.
                var now = await nodes.ObserveAsync(observed.Views.Select(view => view.Member), cancellationToken);
                var isUnchanged = OwnersOf(now) is not null
                    && ClusterFingerprint.Compute(now) == ClusterFingerprint.Compute(observed);
                return isUnchanged ? [.. findings.Select(finding => ToDiagnostic(where, finding))] : [];
            }
            last = findings;
            masters = [.. masters.Where(view => findings.Any(finding => finding.Holder == view.Member))];
        }
    }

    /// <summary>Each slot's owner; null if a slot is open, being moved or disputed.</summary>
    private static Member[]? OwnersOf(ObservedCluster observed)
    {
        var owners = new Member?[SlotRange.SlotCount];
        foreach (var view in observed.Live)
        {
            if (!view.SlotTasks.IsEmpty)
                return null;
            if (!view.Self.IsMaster)
                continue;
            if (!view.Self.OpenSlots.IsEmpty)
                return null;
            foreach (var slot in view.Self.Slots)
            {
                if (owners[slot] is not null)
                    return null;
                owners[slot] = view.Member;
            }
        }
        return owners.All(owner => owner is not null) ? [.. owners.Select(owner => owner!)] : null;
    }

    private static async Task<ImmutableArray<Finding>> SearchAsync(
        INodes nodes, List<NodeView.Live> masters, Member[] owners, CancellationToken cancellationToken)
    {
        var findings = await Task.WhenAll(masters.Select(CheckMasterAsync));
        return [.. findings.OfType<Finding>().OrderBy(finding => finding.Holder.Name, StringComparer.Ordinal)];

        async Task<Finding?> CheckMasterAsync(NodeView.Live view)
        {
            if (!await HasForeignKeysAsync(nodes, view, cancellationToken))
                return null;
            return await FindMissingAtOwnersAsync(nodes, view, owners, cancellationToken);
        }
    }

    /// <summary>
    /// Whether a master has keys outside of its own slots. Uses one transaction, because clients write meanwhile. False
    /// if the ACL forbids the commands.
    /// </summary>
    private static async Task<bool> HasForeignKeysAsync(
        INodes nodes, NodeView.Live view, CancellationToken cancellationToken)
    {
        var replies = await nodes.SendAsync(view.Member,
            RespCommand.Transaction([RespCommand.Create("DBSIZE"), .. view.Self.Slots.Select(SlotCommands.CountKeys)]),
            default, cancellationToken);
        if (replies[^1].IsError || replies[^1].Items.Count == 0)
            return false;
        var counts = replies[^1].Items;
        return !counts.Any(count => count.IsError) && counts[0].Integer > counts.Skip(1).Sum(count => count.Integer);
    }

    private static async Task<Finding?> FindMissingAtOwnersAsync(
        INodes nodes, NodeView.Live view, Member[] owners, CancellationToken cancellationToken)
    {
        var filled = new List<int>();
        long total = 0;
        foreach (var batch in SlotSet.All.Except(view.Self.Slots).Chunk(SlotsAtOnce))
        {
            var counts = await nodes.ExecuteAsync(
                view.Member, [.. batch.Select(SlotCommands.CountKeys)], cancellationToken);
            filled.AddRange(batch.Where((_, i) => counts[i].Integer > 0));
            total += counts.Sum(count => count.Integer);
        }
        if (filled.Count == 0)
            return null;
        if (total > Leftovers.MaxKeys)
            return new Finding(view.Member, total, SlotSet.FromSlots(filled), "too many to list");
        var missing = new List<HeldKey>();
        var keys = await Leftovers.ListAsync(nodes, view.Member, filled, cancellationToken);
        foreach (var group in keys.GroupBy(key => owners[key.Slot]))
            missing.AddRange(await Leftovers.MissingAsync(nodes, group.Key, group, cancellationToken));
        if (missing.Count == 0)
            return null;
        var names = string.Join(", ", missing.Take(MaxShownKeys).Select(key => KeyText.Format(key.Name.Span)));
        return new Finding(view.Member, missing.Count, SlotSet.FromSlots(missing.Select(key => key.Slot)),
            names + (missing.Count > MaxShownKeys ? ", …" : ""));
    }

    private static Diagnostic ToDiagnostic(string where, Finding finding) => ClusterErrors.StrandedKeys.At(
        $"{where}, member {finding.Holder.Name}",
        $"This member has {Amounts.Count(finding.Count, "key")} of slots {finding.Slots} that the slots' owners lack: "
            + $"{finding.Examples}.",
        remedy: $"{DestructiveAdvice.DeleteKeysOfSlots(finding.Holder.Name)}. Then run the command again.");

    private sealed record Finding(Member Holder, long Count, SlotSet Slots, string Examples);
}
