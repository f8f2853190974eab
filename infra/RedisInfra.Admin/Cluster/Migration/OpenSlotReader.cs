using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Asks every master for its number of keys in open slots. Keys of masters that aren't part of the move are ignored if
/// the owner has them all.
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
            (view.Member.Name, Replies: await AskAsync(nodes, view.Member, slots, cancellationToken))));
        var keys = from answer in answers
                   from count in slots.Zip(answer.Replies)
                   where !count.Second.IsError
                   select KeyValuePair.Create((answer.Name, count.First), count.Second.Integer);
        var counts = new OpenSlotCounts(keys.ToImmutableDictionary())
        {
            FromDisk = [.. answers.Where(answer => answer.Replies is [.., var calls]
                && InfoText.Parse(calls.Text).Calls("restore-asking") == 0).Select(answer => answer.Name)],
        };
        return counts.Without(await RepeatingAsync(nodes, observed, counts, cancellationToken));
    }

    private static async Task<RespValue[]> AskAsync(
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

    private static async Task<List<OpenSlotBystander>> RepeatingAsync(
        INodes nodes, ObservedCluster observed, OpenSlotCounts counts, CancellationToken cancellationToken)
    {
        var repeating = new List<OpenSlotBystander>();
        foreach (var some in OpenSlotPlan.Bystanders(observed, counts).GroupBy(one => (one.Member, one.Owner)))
        {
            try
            {
                var copies = Leftovers.CopiesAsync(nodes, some.Key.Member, some.Key.Owner,
                    some.Select(one => (one.Slot, counts.KeysAt(one.Member.Name, one.Slot) ?? 0)), cancellationToken);
                await foreach (var (slot, _) in copies)
                    repeating.Add(new OpenSlotBystander(slot, some.Key.Member, some.Key.Owner));
            }
            catch (Exception exception) when (exception.IsRequestFailure())
            {
                // In this case they are counted.
            }
        }
        return repeating;
    }
}
