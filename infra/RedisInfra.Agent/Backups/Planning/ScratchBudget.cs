using RedisInfra.Agent.Errors;
using RedisInfra.Contract.Backups;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>
/// Decides whether a Job may write more to its scratch folder. The kubelet only measures a pod now and then, and it
/// evicts other pods, too, when the disk of its node runs full. So the agent stops before either happens.
/// </summary>
public sealed class ScratchBudget
{
    /// <summary>
    /// The kubelet's default thresholds for evictions, imagefs.available and nodefs.available, in percent of the disk.
    /// </summary>
    private static readonly int[] s_evictionThresholds = [15, 10];

    private readonly BackupSettings _settings;
    private readonly long _reserve;

    /// <param name="settings">The settings of the Job.</param>
    /// <param name="capacity">The bytes of the file system that has the scratch folder.</param>
    /// <param name="free">The bytes of it that are free before the Job writes.</param>
    public ScratchBudget(BackupSettings settings, long capacity, long free)
    {
        _settings = settings;
        _reserve = HasPvc ? 0 : ReserveOf(capacity, free);
    }

    private bool HasPvc => _settings.Size?.PvcBytes is not null;

    private string Argument => _settings.Restore is null ? "backups" : "restore";

    /// <summary>Why the Job must not write these bytes; null if it may.</summary>
    /// <param name="bytes">What the Job is about to write.</param>
    /// <param name="total">What its files will have in all.</param>
    /// <param name="free">The bytes of the file system that are free now.</param>
    public Diagnostic? Refusal(long bytes, long total, long free)
    {
        var needs = $"The Job needs room for at least {Amounts.Bytes(total)} of snapshots";
        var leavesTooLittle = free - bytes < _reserve;
        if (HasPvc)
        {
            return leavesTooLittle
                ? Full($"{needs}, which its PVC doesn't have.", $"Raise {Argument}.scratchSize.")
                : null;
        }

        var usePvc = $"Set {Argument}.scratchSize, so that Jobs get a PVC of that size";
        if (_settings.Size?.ScratchBytes() is { } room && total > room)
        {
            return Full(
                $"{needs}, and may use {Amounts.Bytes(room)} of its node's disk for them.",
                $"{usePvc}, or set a larger {Argument}.scratchLimit.");
        }

        if (!leavesTooLittle)
            return null;
        return Full(
            $"{needs}. Less than {Amounts.Bytes(_reserve)} of its node's disk would stay free, and the kubelet might "
            + "evict other pods.",
            $"{usePvc}, or give the nodes more disk space.");
    }

    /// <summary>
    /// A node that runs pods with less free space than a default threshold has a lower threshold, which the Job can't
    /// read.
    /// </summary>
    private static long ReserveOf(long capacity, long free) => s_evictionThresholds
        .Select(percent => capacity / 100 * percent).FirstOrDefault(threshold => threshold < free, free / 2);

    private Diagnostic Full(string text, string remedy) =>
        AgentErrors.ScratchFull.At(_settings.Deployment, text, remedy: remedy);
}
