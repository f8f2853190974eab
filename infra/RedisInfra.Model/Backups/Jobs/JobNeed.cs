namespace RedisInfra.Model.Backups.Jobs;

/// <summary>An object that the user must create, and without which the pod of a Job would wait forever.</summary>
/// <param name="Kind">Secret or PersistentVolumeClaim.</param>
/// <param name="Name">The name of the object.</param>
/// <param name="Key">The entry that a Secret must have; null for a PVC.</param>
public sealed record JobNeed(string Kind, string Name, string? Key = null);
