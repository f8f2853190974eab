using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>What a Job stores after it has taken the snapshots.</summary>
/// <param name="Manifest">The manifest of the new backup.</param>
/// <param name="Report">The held backups afterwards.</param>
/// <param name="UnrecordedDrop">The finding in case the backup can't be stored; null if it places no hold.</param>
public sealed record BackupPlan(BackupManifest Manifest, HoldReport Report, Diagnostic? UnrecordedDrop);
