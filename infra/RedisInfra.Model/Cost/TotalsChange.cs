namespace RedisInfra.Model.Cost;

/// <summary>Totals before and after an update, as text.</summary>
/// <param name="Before">The totals before the update; null for something new.</param>
public sealed record TotalsChange(Totals? Before, Totals After)
{
    public bool HasChanges => Before != After;

    /// <summary>The change of several deployments. It has no totals from before if all of them are new.</summary>
    public static TotalsChange Sum(IEnumerable<TotalsChange> deployments)
    {
        var changes = deployments.ToList();
        var existing = changes.Select(change => change.Before).OfType<Totals>().ToList();
        var after = Totals.Sum(changes.Select(change => change.After));
        return new(existing.Count == 0 ? null : Totals.Sum(existing), after);
    }

    /// <summary>Whether the measure applies. ZooKeeper has no shards, and ephemeral storage has no PVCs.</summary>
    public bool Has(Measure measure) => measure.Read(After) != 0 || measure.Read(Before ?? After) != 0;

    /// <summary>"6", "6 -> 8", or "289.1 GiB (+16.0 MiB)" if rounding would hide the change.</summary>
    public string Format(Measure measure)
    {
        var before = measure.Read(Before ?? After);
        var after = measure.Read(After);
        if (before == after)
            return Amount(after);
        if (Amount(before) != Amount(after))
            return $"{Amount(before)} -> {Amount(after)}";
        return after > before
            ? $"{Amount(after)} (+{Amount(after - before)})"
            : $"{Amount(after)} (-{Amount(before - after)})";

        string Amount(long? amount) => amount is { } known ? measure.Format(known) : "unknown";
    }

    /// <summary>"6 -> 8 pods, 3 -> 4 shards, …".</summary>
    public override string ToString() => string.Join(", ", Measure.All.Where(Has).Select(Phrase));

    private string Phrase(Measure measure)
    {
        if (measure.Read(After) is null)
            return $"{measure.Heading} not known yet";
        var amount = Format(measure);
        return $"{amount} {(amount == "1" ? measure.UnitOfOne : measure.Unit)}";
    }
}
