using k8s.Models;
using Pulumi;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Kubernetes.Placement;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Provider.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Backups;

/// <summary>Shows the time, the disk space and the memory that Jobs get, and checks that they suffice.</summary>
internal static class JobSizeCheck
{
    /// <summary>Refuses a restore whose declared limits are too small for its plan.</summary>
    public static void RefuseSmallLimits(RestoreInputs inputs, RestoreRecord record)
    {
        var errors = FindingsOf(inputs, record.Plan).Where(finding => finding.Severity == Severity.Error).ToList();
        if (errors.Count > 0)
            throw new DiagnosticException(errors);
    }

    /// <summary>Reviews the Job of a restore that isn't finished.</summary>
    public static async Task CheckAsync(EngineLog log, Urn urn, RestoreInputs inputs, RestoreRecord record)
    {
        var job = inputs.JobFor(record);
        await log.InfoAsync(urn, $"its Job {Describe(job.ReadSettings()!.Size!, MemoryOf(job))}");
        foreach (var warning in FindingsOf(inputs, record.Plan))
            await log.WarnAsync(urn, $"{warning}");
    }

    /// <summary>Shows the Jobs of backups if they are new, or if their sizes change.</summary>
    public static async Task ShowAsync(EngineLog log, Change<DeclaredBackups> change)
    {
        if (ChangedSizeOf(change) is not { } size)
            return;

        var spec = change.Inputs.Spec;
        var memory = MemoryOf(change.Inputs.Job);
        await log.InfoAsync(change.Urn, $"a backup {Describe(size, memory)}");
        var testMemory = MemoryOfTest(change.Inputs);
        var test = spec.Limits.ForTest(size.DataBytes);
        await log.InfoAsync(change.Urn, $"a test restore {Describe(test, testMemory)}");
        foreach (var warning in spec.Limits.CheckBackup(spec.Name, size.DataBytes))
            await log.WarnAsync(change.Urn, $"{warning}");
    }

    /// <summary>Warns if the cluster gives a backup Job less of its node's disk than the Job asks for.</summary>
    public static async Task WarnOfLoweredLimitAsync(
        EngineLog log, IKubeClient client, Change<DeclaredBackups> change, CancellationToken cancellationToken)
    {
        if (ChangedSizeOf(change) is not { } size || size.DiskRequest == size.DiskLimit)
            return;

        var job = change.Inputs.Job;
        var pod = new KubeObjectRef("v1", "Pod", job.Namespace, $"{job.Name}-dry-run")
            .With(job.Labels.DeepClone(), "spec", job.WithoutAccount().PodSpec.DeepClone());
        try
        {
            var agent = (await client.DryRunAsync(pod, cancellationToken)).As<V1Pod>().Spec.Containers
                .First(container => container.Name == PodLayout.Agent);
            var granted = (long)PodResources.Amount(agent, "limits", JobSize.DiskResource);
            if (JobLimits.CheckGranted(job.Name, size, granted) is { } warning)
                await log.WarnAsync(change.Urn, $"{warning}");
        }
        catch (KubeException)
        {
            // If Kubernetes refuses the pod, the first Job says so.
        }
    }

    /// <summary>The size of a backup Job; null if the update leaves the sizes of all Jobs as they are.</summary>
    private static JobSize? ChangedSizeOf(Change<DeclaredBackups> change)
    {
        var inputs = change.Inputs;
        var isUnchanged = change.OldInputs is { } old && old.Settings.Size == inputs.Settings.Size
            && old.Spec.Limits == inputs.Spec.Limits && MemoryOfTest(old) == MemoryOfTest(inputs);
        return isUnchanged ? null : inputs.Settings.Size;
    }

    /// <summary>The pod of a test has the containers of a backup, and its servers.</summary>
    private static long MemoryOfTest(DeclaredBackups backups) => MemoryOf(backups.Job) + backups.Spec.TestMemory;

    private static long MemoryOf(BackupJob job) => job.PodSpec.As<V1PodSpec>().Requests().MemoryBytes;

    private static IEnumerable<Diagnostic> FindingsOf(RestoreInputs inputs, RestorePlan plan)
    {
        long? serverMemory = inputs.Spec.ServerMemory is { } memory ? new ResourceQuantity(memory).ToInt64() : null;
        return inputs.Spec.Limits.CheckRestore(inputs.Id, plan, serverMemory);
    }

    private static string Describe(JobSize size, long memory) =>
        $"requests {Amounts.Bytes(memory)} of memory, {size.Describe()}";
}
