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

/// <summary>The PVCs that the servers of a deployment, or of one of its pools, have for the same volume.</summary>
/// <param name="Name">Identifies the group within its deployment. It stays the same when servers come and go.</param>
/// <param name="Pvcs">The names of the PVCs.</param>
/// <param name="IsRetained">Whether the PVC of a removed server is kept.</param>
public sealed record PvcGroup(string Name, ImmutableArray<string> Pvcs, bool IsRetained)
{
    /// <summary>The size of each PVC; null if it isn't known yet.</summary>
    public long? Bytes { get; init; }

    public Totals Totals => Totals.OfPvcs(Pvcs.Length, Bytes);
}

/// <summary>A PVC that was kept when its server was removed.</summary>
/// <param name="Group">The name of its <see cref="PvcGroup"/>.</param>
/// <param name="Bytes">Its size.</param>
public sealed record KeptPvc(string Name, string Group, long Bytes)
{
    /// <summary>The name of the input of the HealthCheck in which the provider records these PVCs.</summary>
    public const string InputName = "keptPvcs";
}
