using System.Numerics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>
/// Orders moves in rounds. In a round a member gives at most once and takes at most once, so that sources and
/// destinations alternate. Within a round, members that have received the least of their part come first, so that none
/// waits while another is filled.
/// </summary>
internal static class MoveOrder
{
    public static IEnumerable<SlotMove> Sort(IReadOnlyCollection<SlotMove> moves)
    {
        var busy = new Dictionary<string, List<ulong>>(StringComparer.Ordinal);
        var rounds = moves.OrderByDescending(move => move.Slots.Count)
            .ThenBy(move => move.From.Name, StringComparer.Ordinal).ThenBy(move => move.To.Name, StringComparer.Ordinal)
            .Select(move => (Move: move, Round: Book(busy, move.From.Name, move.To.Name)))
            .GroupBy(booked => booked.Round, booked => booked.Move).OrderBy(round => round.Key).ToList();
        var toGet = moves.GroupBy(move => move.To.Name, StringComparer.Ordinal)
            .ToDictionary(group => group.Key, group => group.Sum(move => move.Slots.Count), StringComparer.Ordinal);
        var got = toGet.Keys.ToDictionary(name => name, _ => 0, StringComparer.Ordinal);
        foreach (var round in rounds)
        {
            // The sort is stable, so equal moves keep the order from above.
            var neediestFirst = round.OrderBy(move => got[move.To.Name] * SlotRange.SlotCount / toGet[move.To.Name]);
            foreach (var move in neediestFirst.ToList())
            {
                got[move.To.Name] += move.Slots.Count;
                yield return move;
            }
        }
    }

    /// <summary>Books the first round in which both members are free, and returns its number.</summary>
    /// <param name="busy">For each member, one bit for each round in which it is busy.</param>
    private static int Book(Dictionary<string, List<ulong>> busy, string from, string to)
    {
        const int BitsPerWord = 64;
        var source = Rounds(busy, from);
        var destination = Rounds(busy, to);
        var word = 0;
        while ((WordAt(source, word) | WordAt(destination, word)) == ulong.MaxValue)
            word++;

        var firstFree = BitOperations.TrailingZeroCount(~(source[word] | destination[word]));
        source[word] |= 1UL << firstFree;
        destination[word] |= 1UL << firstFree;
        return (word * BitsPerWord) + firstFree;
    }

    /// <summary>Extends the list if it is too short.</summary>
    private static ulong WordAt(List<ulong> words, int index)
    {
        while (words.Count <= index)
            words.Add(0);
        return words[index];
    }

    private static List<ulong> Rounds(Dictionary<string, List<ulong>> busy, string name)
    {
        if (!busy.ContainsKey(name))
            busy[name] = [];
        return busy[name];
    }
}
