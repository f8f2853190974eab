using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Asks every master for its number of keys in open slots. The keys at a master that isn't part of the move are ignored
/// if the slot's owner has all of those keys too.
/// </summary>
internal static class OpenSlotReader
{
    public static async Task<OpenSlotCounts> ReadAsync(
        INodes nodes, ObservedCluster observed, CancellationToken cancellationToken)
    {
        var slots = observed.Live.SelectMany(view => view.Self.OpenSlots).Select(open => open.Slot).Distinct()
            .Order().ToList();
        if (slots.Count == 0)
            return OpenSlotCounts.None;
        var answers = await Task.WhenAll(observed.Live.Where(view => view.Self.IsMaster).Select(async view =>
            (view.Member.Name, Replies: await CountKeysAsync(nodes, view.Member, slots, cancellationToken))));
        var keys = ImmutableDictionary.CreateBuilder<(string, int), long>();
        foreach (var (name, replies) in answers)
        {
            foreach (var (slot, count) in slots.Zip(replies))
            {
                if (!count.IsError)
                    keys.Add((name, slot), count.Integer);
            }
        }

        var counts = new OpenSlotCounts(keys.ToImmutable())
        {
            FromDisk = [.. answers.Where(answer => HasReceivedNoKeys(answer.Replies)).Select(answer => answer.Name)],
        };
        return counts.Without(await FindRedundantAsync(nodes, observed, counts, cancellationToken));

        // MIGRATE arrives as RESTORE-ASKING. A master without such calls has loaded its keys from its disk.
        static bool HasReceivedNoKeys(RespValue[] replies) =>
            replies.Length > 0 && InfoText.Parse(replies[^1].Text).Calls("restore-asking") == 0;
    }

    private static async Task<RespValue[]> CountKeysAsync(
        INodes nodes, Member member, List<int> slots, CancellationToken cancellationToken)
    {
        try
        {
            return await nodes.SendAsync(
                member, [.. slots.Select(SlotCommands.CountKeys), SlotCommands.Calls], default, cancellationToken);
        }
        catch (Exception exception) when (exception.IsRequestFailure())
        {
            return []; // The planner notices that these counts are missing.
        }
    }

    /// <summary>Finds the masters outside of a move whose keys of an open slot all exist at the owner, too.</summary>
    private static async Task<List<OpenSlotBystander>> FindRedundantAsync(
        INodes nodes, ObservedCluster observed, OpenSlotCounts counts, CancellationToken cancellationToken)
    {
        var redundant = new List<OpenSlotBystander>();
        var bystanders = OpenSlotPlan.Bystanders(observed, counts);
        foreach (var group in bystanders.GroupBy(bystander => (bystander.Member, bystander.Owner)))
        {
            var (member, owner) = group.Key;
            var slots = group.Select(bystander => (bystander.Slot, counts.KeysAt(member.Name, bystander.Slot) ?? 0));
            try
            {
                await foreach (var (slot, _) in Leftovers.CopiesAsync(nodes, member, owner, slots, cancellationToken))
                    redundant.Add(new OpenSlotBystander(slot, member, owner));
            }
            catch (Exception exception) when (exception.IsRequestFailure())
            {
                // Keys that couldn't be compared are counted.
            }
        }
        return redundant;
    }
}
