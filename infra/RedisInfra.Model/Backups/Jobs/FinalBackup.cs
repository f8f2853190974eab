namespace RedisInfra.Model.Backups.Jobs;

/// <summary>
/// The backup that is taken before a deployment or one of its pools is deleted. A HealthCheck has a list of these as
/// its input, unless there are no backups, or backups before changes are turned off.
/// </summary>
/// <param name="Name">The name of the deployment, or "name/pool".</param>
/// <param name="CronJob">The name of the CronJob that takes the backups.</param>
/// <param name="Pods">The label selector of the servers' pods.</param>
/// <param name="IsNeeded">Whether the data is deleted together with the servers.</param>
public sealed record FinalBackup(string Name, string CronJob, string Pods, bool IsNeeded)
{
    /// <summary>The name of the input.</summary>
    public const string InputName = "finalBackups";

    /// <summary>The environment variable that names what may be deleted without a backup.</summary>
    public const string SkipVariable = "REDISINFRA_SKIP_BACKUP";

    /// <summary>
    /// The backups of the pools that an update removes. There are none if the same update turns the backups off.
    /// </summary>
    public static IEnumerable<FinalBackup> OfRemovedPools(
        IReadOnlyList<FinalBackup> before, IReadOnlyList<FinalBackup> after) =>
        after.Count == 0 ? [] : before.ExceptBy(after.Select(backup => backup.Name), backup => backup.Name);

    /// <summary>
    /// Whether the user has given this backup up. Each entry names a deployment or a pool with its namespace, so a
    /// variable that stays set doesn't affect other deployments.
    /// </summary>
    /// <param name="namespace">The namespace of the deployment.</param>
    /// <param name="entries">The entries of <see cref="SkipVariable"/>.</param>
    public bool IsSkipped(string @namespace, IReadOnlyList<string> entries) =>
        entries.Contains($"{@namespace}/{Name}") || entries.Contains($"{@namespace}/{Name.Split('/')[0]}");
}
