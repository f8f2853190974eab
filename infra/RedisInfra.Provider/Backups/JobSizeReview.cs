using k8s.Models;
using Pulumi;
using RedisInfra.Model.Backups;
using RedisInfra.Model.Preflight.Scheduling;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Backups;

/// <summary>Shows the time, the disk space and the memory that Jobs get, and checks that they suffice.</summary>
internal sealed class JobSizeReview(EngineLog log, JobRoomCheck room)
{
    /// <summary>Refuses a restore whose declared limits are too small for its plan.</summary>
    public static void RefuseSmallLimits(RestoreInputs inputs, RestoreRecord record)
    {
        var errors = FindingsOf(inputs, record.Plan).Where(finding => finding.Severity == Severity.Error).ToList();
        if (errors.Count > 0 && record.NeedsJob())
            throw new DiagnosticException(errors);
    }

    /// <summary>Reviews the Job of a restore that isn't finished.</summary>
    public async Task ReviewAsync(
        Urn urn, RestoreInputs inputs, RestoreRecord record, CancellationToken cancellationToken)
    {
        if (!record.NeedsJob())
            return;

        var job = inputs.RestoreJobFor(record.Plan);
        var demand = new JobDemand(job.Name, job.ReadSettings()!, JobRoomCheck.RequestsOf(job));
        await log.InfoAsync(urn, $"its Job {Describe(demand.Settings.Size!, demand.Requests.MemoryBytes)}");
        foreach (var warning in FindingsOf(inputs, record.Plan))
            await log.WarnAsync(urn, $"{warning}");
        // The pod of a restore that has begun may be using the room itself.
        if (!record.HasBegun())
            await room.WarnAsync(urn, inputs.Kubernetes, job, demand, cancellationToken);
    }

    /// <summary>Shows the Jobs of backups if they are new, or if their sizes change.</summary>
    public async Task ShowAsync(Change<DeclaredBackups> change)
    {
        if (ChangedSizeOf(change) is not { } size)
            return;

        var spec = change.Inputs.Spec;
        var memory = JobRoomCheck.RequestsOf(change.Inputs.Job).MemoryBytes;
        await log.InfoAsync(change.Urn, $"a backup {Describe(size, memory)}");
        var testMemory = RequestsOfTest(change.Inputs).MemoryBytes;
        var test = spec.Limits.ForTest(size.DataBytes);
        await log.InfoAsync(change.Urn, $"a test restore {Describe(test, testMemory)}");
        foreach (var warning in spec.Limits.CheckBackup(spec.Name, size.DataBytes))
            await log.WarnAsync(change.Urn, $"{warning}");
    }

    /// <summary>Looks for room for the Jobs of backups if they are new, or if their sizes change.</summary>
    public Task CheckRoomAsync(Change<DeclaredBackups> change, CancellationToken cancellationToken)
    {
        if (ChangedSizeOf(change) is null)
            return Task.CompletedTask;

        var inputs = change.Inputs;
        var demand = new JobDemand(inputs.Job.Name, inputs.Settings, RequestsOfTest(inputs));
        return room.WarnAsync(change.Urn, inputs.Kubernetes, inputs.Job, demand, cancellationToken);
    }

    /// <summary>The size of a backup Job; null if the update leaves the sizes of all Jobs as they are.</summary>
    private static JobSize? ChangedSizeOf(Change<DeclaredBackups> change)
    {
        var inputs = change.Inputs;
        var isUnchanged = change.OldInputs is { } old && old.Settings.Size == inputs.Settings.Size
            && old.Spec.Limits == inputs.Spec.Limits && RequestsOfTest(old) == RequestsOfTest(inputs);
        return isUnchanged ? null : inputs.Settings.Size;
    }

    /// <summary>The pod of a test has the containers of a backup, and its servers.</summary>
    private static Room RequestsOfTest(DeclaredBackups backups) =>
        JobRoomCheck.RequestsOf(backups.Job).Plus(new(backups.Spec.TestMillicores, backups.Spec.TestMemory, Pods: 0));

    private static IEnumerable<Diagnostic> FindingsOf(RestoreInputs inputs, RestorePlan plan)
    {
        long? serverMemory = inputs.Spec.ServerMemory is { } memory ? new ResourceQuantity(memory).ToInt64() : null;
        return inputs.Spec.Limits.CheckRestore(inputs.Id, plan, serverMemory);
    }

    private static string Describe(JobSize size, long memory) =>
        $"requests {Amounts.Bytes(memory)} of memory, {size.Describe()}";
}
