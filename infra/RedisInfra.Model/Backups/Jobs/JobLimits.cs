using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Backups.Jobs;

/// <summary>
/// The limits that the user has declared for Jobs. A limit that isn't declared follows from the size of the data.
/// </summary>
public sealed record JobLimits
{
    /// <summary>Deadlines assume a slow network, because a Job that is stopped too early has worked in vain.</summary>
    private const double TransferBytesPerSecond = 10 << 20;

    /// <summary>A test restore also copies each key.</summary>
    private const double TestBytesPerSecond = 2 << 20;

    /// <summary>The planned time of a restore is an estimate, and servers or networks may be much slower.</summary>
    private const int RestoreTimeFactor = 4;

    /// <summary>
    /// Most servers are far from full, and snapshots are compressed. Reserving the worst case would leave Jobs without
    /// a node although their snapshots fit. The agent stops by itself before the disk of a node is full.
    /// </summary>
    private const long MaxUnplannedRequest = 1 << 30;

    /// <summary>The longest deadline of a backup. The folder of a much older Job counts as abandoned.</summary>
    public static TimeSpan LongestBackup => StoredBackup.LongestRun / 2;

    /// <summary>The longest deadline that can be declared for a restore.</summary>
    public static TimeSpan LongestRestore { get; } = TimeSpan.FromDays(7);

    /// <summary>The size of a Job that only reads manifests.</summary>
    public static JobSize WithoutSnapshots { get; } = new(TimeSpan.FromHours(1), JobSize.Overhead, JobSize.Overhead);

    public TimeSpan? Timeout { get; init; }

    /// <summary>The bytes of a PVC for the snapshots; null to use the disk of the node.</summary>
    public long? ScratchSize { get; init; }

    /// <summary>The bytes of its node's disk that a Job requests and may use.</summary>
    public long? ScratchLimit { get; init; }

    /// <param name="memory">The bytes of memory of all masters, which no snapshots exceed.</param>
    public JobSize ForBackup(long memory)
    {
        var deadline = DeadlineFor(TransferTime(memory));
        return Create(deadline < LongestBackup ? deadline : LongestBackup, memory, MaxUnplannedRequest);
    }

    /// <inheritdoc cref="ForBackup" path="/param"/>
    public JobSize ForTest(long memory) =>
        Create(DeadlineFor(TimeSpan.FromSeconds(memory / TestBytesPerSecond)), memory, MaxUnplannedRequest);

    /// <summary>The size of the files is known, so the scheduler reserves room for all of them.</summary>
    public JobSize ForRestore(RestorePlan plan)
    {
        var work = (plan.Time * RestoreTimeFactor) + TransferTime(plan.FileBytes);
        return Create(DeadlineFor(work), plan.FileBytes, plan.FileBytes + JobSize.Overhead);
    }

    /// <summary>Warns of declared limits that would stop the backups of full servers.</summary>
    /// <param name="where">The backups.</param>
    /// <param name="memory">The bytes of memory of all masters.</param>
    public IEnumerable<Diagnostic> CheckBackup(string where, long memory)
    {
        var servers = $"The masters have {Amounts.Bytes(memory)} of memory";
        var room = ForBackup(memory).ScratchBytes();
        if (room < memory)
        {
            yield return Warning(ScratchTooSmall(
                where, "backups",
                $"{servers}, and backups fail once their snapshots are larger than {Amounts.Bytes(room)}.", memory));
        }

        if (Timeout is { } timeout && timeout < TransferTime(memory))
        {
            yield return Warning(TimeoutTooShort(
                where, "backups",
                $"{servers}, so a backup may take longer than the timeout of {Amounts.About(timeout)}."));
        }
    }

    /// <summary>The warning if Kubernetes lowers the disk limit of a backup Job to so many bytes; else null.</summary>
    public static Diagnostic? CheckGranted(string where, JobSize size, long granted)
    {
        if (granted == 0 || granted >= size.DiskLimit)
            return null;
        return Warning(JobSizeErrors.LimitTooSmall.At(
            where,
            $"Kubernetes lowers the disk limit of a backup from {Amounts.Bytes(size.DiskLimit)} to "
            + $"{Amounts.Bytes(granted)}, and evicts a backup whose snapshots are larger.",
            remedy: "Set backups.scratchLimit, which is also requested, or backups.scratchSize."));
    }

    /// <summary>Finds declared limits that are too small for a restore. A doubtful limit is a warning.</summary>
    /// <param name="where">The restore.</param>
    /// <param name="plan">Its plan.</param>
    /// <param name="serverMemory">The declared memory of the temporary server in bytes; null if there is none.</param>
    public IEnumerable<Diagnostic> CheckRestore(string where, RestorePlan plan, long? serverMemory)
    {
        var room = ForRestore(plan).ScratchBytes();
        if (room < plan.FileBytes)
        {
            yield return ScratchTooSmall(
                where, "restore",
                $"The files have {Amounts.Bytes(plan.FileBytes)}, and the Job has room for {Amounts.Bytes(room)}.",
                plan.FileBytes);
        }

        if (Timeout is { } timeout && timeout < plan.Time * 2)
        {
            var finding = TimeoutTooShort(
                where, "restore",
                $"The restore takes about {Amounts.About(plan.Time)}, and its timeout is {Amounts.About(timeout)}.");
            yield return timeout < plan.Time ? finding : Warning(finding);
        }

        if (serverMemory is { } memory && memory < plan.ServerMemory)
        {
            yield return Warning(JobSizeErrors.LimitTooSmall.At(
                where,
                $"The temporary server is expected to need {Amounts.Bytes(plan.ServerMemory)} of memory, and gets "
                + $"{Amounts.Bytes(memory)}.",
                remedy: "If it can't load a file, raise restore.serverMemory, or remove it."));
        }
    }

    private static TimeSpan TransferTime(long bytes) => TimeSpan.FromSeconds(bytes / TransferBytesPerSecond);

    /// <summary>Whole hours, with one more for pulling images and for waiting for the servers.</summary>
    private static TimeSpan DeadlineFor(TimeSpan work) => TimeSpan.FromHours(Math.Ceiling(work.TotalHours) + 1);

    private static Diagnostic Warning(Diagnostic finding) => finding with { Severity = Severity.Warning };

    private static Diagnostic TimeoutTooShort(string where, string argument, string text) =>
        JobSizeErrors.LimitTooSmall.At(
            where, text, remedy: $"Raise {argument}.timeout, or remove it: it then follows from the size of the data.");

    private Diagnostic ScratchTooSmall(string where, string argument, string text, long needed)
    {
        var remedy = ScratchSize is null
            ? $"Remove {argument}.scratchLimit, or raise it to {Amounts.Bytes(needed + JobSize.Overhead)} or more."
            : $"Set {argument}.scratchSize to more than {Amounts.Bytes(needed)}.";
        return JobSizeErrors.LimitTooSmall.At(where, text, remedy: remedy);
    }

    private JobSize Create(TimeSpan deadline, long dataBytes, long maxRequest)
    {
        var limit = ScratchSize is null ? ScratchLimit ?? (dataBytes + JobSize.Overhead) : JobSize.Overhead;
        // Some clusters, such as GKE Autopilot, lower a limit to its request.
        var request = ScratchLimit is null ? Math.Min(limit, maxRequest) : limit;
        return new(Timeout ?? deadline, request, limit)
        {
            PvcBytes = ScratchSize,
            DataBytes = dataBytes,
        };
    }
}
