namespace RedisInfra.Runner.Testing;

/// <summary>Decides in which order continuous integration runs the features. It only has time for a few.</summary>
internal static class FeatureOrder
{
    /// <summary>A feature with this part of the highest weight counts as much changed.</summary>
    private const double MuchChanged = 0.25;

    /// <summary>
    /// The most changed feature comes first, then those with many changes, those with few, and the rest. Each group
    /// starts at a place that depends on the commit, so that successive commits don't always run the same features.
    /// </summary>
    public static IReadOnlyList<RankedFeature> Choose(RecentChanges changes)
    {
        var ranked = Features.All
            .Select(feature => new RankedFeature(feature, Weigh(feature, changes.Commits)))
            .OrderByDescending(candidate => candidate.Weight)
            .ToList();
        var changed = ranked.Where(candidate => candidate.IsChanged).ToList();
        var unchanged = ranked.Where(candidate => !candidate.IsChanged).ToList();
        var threshold = ranked[0].Weight * MuchChanged;
        return
        [
            .. changed.Take(1),
            .. Rotate(changed.Skip(1).Where(candidate => candidate.Weight >= threshold).ToList(), changes.Rotation),
            .. Rotate(changed.Where(candidate => candidate.Weight < threshold).ToList(), changes.Rotation),
            .. Rotate(unchanged, changes.Rotation),
        ];
    }

    /// <summary>The same items in the same circular order, beginning at the place that the rotation selects.</summary>
    public static List<T> Rotate<T>(List<T> items, int rotation)
    {
        if (items.Count == 0)
            return items;

        var first = rotation % items.Count;
        return [.. items[first..], .. items[..first]];
    }

    /// <summary>
    /// A newer commit counts more than an older commit. Its weight is divided among its files, so that a commit that
    /// renames something everywhere doesn't outweigh the others.
    /// </summary>
    private static double Weigh(Feature feature, IReadOnlyList<IReadOnlyList<string>> commits)
    {
        var weight = 0.0;
        foreach (var (age, files) in commits.Index())
        {
            var owners = files.Select(Features.FindForFile).OfType<Feature>().ToList();
            if (!owners.Contains(feature))
                continue;

            var part = (double)owners.Count(owner => owner == feature) / owners.Count;
            weight += part * (commits.Count - age);
        }

        return weight;
    }
}

/// <summary>A feature, and how much the recent commits have changed it.</summary>
internal sealed record RankedFeature(Feature Feature, double Weight)
{
    public bool IsChanged => Weight > 0;
}
