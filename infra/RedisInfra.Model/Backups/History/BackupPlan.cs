using RedisInfra.Model.Backups.Format;

namespace RedisInfra.Model.Backups.History;

/// <summary>What a Job stores after it has taken the snapshots.</summary>
/// <param name="Manifest">The manifest of the new backup.</param>
/// <param name="Report">The held backups afterwards.</param>
public sealed record BackupPlan(BackupManifest Manifest, HoldReport Report);
