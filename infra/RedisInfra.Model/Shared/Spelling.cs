namespace RedisInfra.Model.Shared;

/// <summary>Finds the word that a misspelled one was likely meant to be.</summary>
public static class Spelling
{
    /// <summary>
    /// The nearest word in <paramref name="known"/>, if at most a third of its letters differ or the given word is its
    /// beginning; otherwise null. Ties go to the first word. Two swapped neighbours, the most common slip, count as one
    /// change (optimal string alignment).
    /// </summary>
    public static string? Nearest(string word, IEnumerable<string> known)
    {
        string? best = null;
        var bestDistance = int.MaxValue;
        foreach (var candidate in known)
        {
            var distance = Distance(word.ToLowerInvariant(), candidate.ToLowerInvariant());
            var isCutShort = word.Length >= 3 && candidate.StartsWith(word, StringComparison.OrdinalIgnoreCase);
            var isClose = distance <= Math.Max(1, candidate.Length / 3) || isCutShort;
            if (isClose && distance < bestDistance)
            {
                best = candidate;
                bestDistance = distance;
            }
        }

        return best;
    }

    /// <summary>The number of inserted, removed, changed or swapped letters between two words.</summary>
    internal static int Distance(string left, string right)
    {
        var cost = new int[left.Length + 1, right.Length + 1];
        for (var i = 0; i <= left.Length; i++)
            cost[i, 0] = i;
        for (var j = 0; j <= right.Length; j++)
            cost[0, j] = j;
        for (var i = 1; i <= left.Length; i++)
        {
            for (var j = 1; j <= right.Length; j++)
            {
                var change = left[i - 1] == right[j - 1] ? 0 : 1;
                cost[i, j] = Math.Min(Math.Min(cost[i - 1, j], cost[i, j - 1]) + 1, cost[i - 1, j - 1] + change);
                var isSwap = i > 1 && j > 1 && left[i - 1] == right[j - 2] && left[i - 2] == right[j - 1];
                if (isSwap)
                    cost[i, j] = Math.Min(cost[i, j], cost[i - 2, j - 2] + 1);
            }
        }

        return cost[left.Length, right.Length];
    }
}
