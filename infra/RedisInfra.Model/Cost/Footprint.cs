using System.Collections.Immutable;

namespace RedisInfra.Model.Cost;

/// <summary>What a deployment costs and holds, as it is declared.</summary>
/// <param name="Totals">All that exists permanently.</param>
public sealed record Footprint(Totals Totals)
{
    /// <summary>
    /// The name of the input of the HealthCheck that holds the footprint. That resource is updated last, so its state
    /// has the footprint of the last update that succeeded.
    /// </summary>
    public const string InputName = "footprint";

    /// <summary>The footprint of a deployment that is removed.</summary>
    public static Footprint None { get; } = new(Totals.Zero);

    /// <summary>The PVCs with the servers' data. The totals include them.</summary>
    public ImmutableArray<PvcGroup> DataPvcs { get; init; } = [];

    /// <summary>What the Job of a backup adds while it runs; null without backups.</summary>
    public Totals? Backup { get; init; }

    /// <summary>What the Job of the largest test restore adds while it runs; null without backups.</summary>
    public Totals? TestRestore { get; init; }

    internal IEnumerable<string> PvcNames => DataPvcs.SelectMany(group => group.Pvcs);

    internal PvcGroup? FindPvcGroup(string name) => DataPvcs.FirstOrDefault(group => group.Name == name);
}
