namespace RedisInfra.Model.Backups;

/// <summary>What a Job stores after it has taken the snapshots.</summary>
/// <param name="Manifest">The manifest of the new backup.</param>
/// <param name="Held">The predecessor with its new hold, which must be stored first; null if there is none.</param>
/// <param name="Report">The held backups afterwards.</param>
public sealed record BackupPlan(BackupManifest Manifest, StoredBackup? Held, HoldReport Report);
