using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cost;

/// <summary>
/// How an update alters what a deployment costs and holds. PVCs that outlive their servers are part of the totals,
/// because they still cost the same.
/// </summary>
/// <param name="Before">The footprint of the last update that succeeded; null for a new deployment.</param>
/// <param name="After">The declared footprint; <see cref="Footprint.None"/> if the deployment is removed.</param>
/// <param name="Recorded">The PVCs that updates have kept, as far as they still exist.</param>
public sealed record FootprintChange(Footprint? Before, Footprint After, IReadOnlyList<KeptPvc> Recorded)
{
    /// <summary>The first words of the provider's message and of the command line's table.</summary>
    public const string Title = "Cost and capacity";

    public TotalsChange Totals => new(Before?.Totals.Plus(Sum(KeptBefore)), After.Totals.Plus(Sum(KeptAfter)));

    public bool HasChanges =>
        Totals.HasChanges || Before?.Backup != After.Backup || Before?.TestRestore != After.TestRestore;

    /// <summary>
    /// The PVCs that have no server before or after the update. As <see cref="Recorded"/>, they give the same change.
    /// </summary>
    public IReadOnlyList<KeptPvc> ToRecord => [.. KeptBefore, .. (Before?.DataPvcs ?? []).SelectMany(NewlyKeptOf)];

    /// <summary>The PVCs that exist without a server after the update.</summary>
    public IReadOnlyList<KeptPvc> KeptAfter =>
        [.. ToRecord.ExceptBy(After.PvcNames, pvc => pvc.Name).Where(pvc => !IsDeletedWithItsGroup(pvc))];

    /// <summary>Sentences about the kept PVCs, and about the Jobs.</summary>
    public IEnumerable<string> Notes
    {
        get
        {
            if (Sum(KeptAfter) is { Pvcs: > 0, PvcBytes: { } bytes } kept)
            {
                yield return "The PVCs of removed servers are kept, so they still count: "
                    + $"{Amounts.Count(kept.Pvcs, "PVC")} with {Amounts.Bytes(bytes)}.";
            }

            if (After.Backup is { } backup)
                yield return $"While it runs, a backup adds {backup}.";
            if (After.TestRestore is { } test)
                yield return $"While it runs, a test restore adds {test}.";
        }
    }

    private IEnumerable<KeptPvc> KeptBefore => Recorded.ExceptBy(Before?.PvcNames ?? [], pvc => pvc.Name);

    /// <summary>The provider's message: the totals, and a line for each note.</summary>
    public override string ToString() => string.Join('\n', Notes.Prepend($"{Title}: {Totals}."));

    private static Totals Sum(IEnumerable<KeptPvc> pvcs) =>
        Cost.Totals.Sum(pvcs.Select(pvc => Cost.Totals.OfPvcs(count: 1, pvc.Bytes)));

    private IEnumerable<KeptPvc> NewlyKeptOf(PvcGroup old)
    {
        // A scale-in follows the new retention policy. A group that is removed as a whole has no new policy.
        var declared = After.FindPvcGroup(old.Name);
        if (!(declared ?? old).IsRetained)
            return [];
        return old.Pvcs.Except(declared?.Pvcs ?? []).Select(name => new KeptPvc(name, old.Name, old.Bytes ?? 0));
    }

    /// <summary>A group's PVCs are deleted by their labels, which the PVCs of its former servers have, too.</summary>
    private bool IsDeletedWithItsGroup(KeptPvc pvc) =>
        Before?.FindPvcGroup(pvc.Group) is { IsRetained: false } && After.FindPvcGroup(pvc.Group) is null;
}
