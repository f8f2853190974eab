using RedisInfra.Model.Backups;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Preflight.Scheduling;

/// <summary>What the Jobs of backups, or the Job of a restore, need of a node.</summary>
/// <param name="Name">The name of the CronJob, or of the restore.</param>
/// <param name="Settings">The settings of the Job, with its size.</param>
/// <param name="Requests">The CPU and the memory of the largest pod. For backups, that is the pod of a test.</param>
public sealed record JobDemand(string Name, BackupSettings Settings, Room Requests)
{
    private bool IsRestore => Settings.Restore is not null;

    private string Argument => IsRestore ? "restore" : "backups";

    /// <summary>The warnings about what none of the nodes has room for.</summary>
    /// <param name="nodes">The nodes that accept the pod.</param>
    /// <param name="pods">All other pods, as they will be when the Job starts.</param>
    public IEnumerable<Diagnostic> Check(IReadOnlyList<ObservedNode> nodes, IEnumerable<PodOnNode> pods)
    {
        // The preflight reports that no node accepts the pods of the deployment.
        if (nodes.Count == 0)
            return [];
        return new[] { CheckMemory(nodes, pods), CheckDisk(nodes) }.OfType<Diagnostic>();
    }

    /// <summary>The warning about a pod that a ResourceQuota or a LimitRange refuses.</summary>
    /// <param name="message">The message of the API server.</param>
    public Diagnostic Refused(string message)
    {
        var remedy = message.Contains(JobSize.DiskResource, StringComparison.Ordinal)
            ? $"Set {Argument}.scratchSize, so that Jobs get a PVC, or set {Argument}.scratchLimit to an amount that "
                + "the namespace allows."
            : "Raise the ResourceQuota or the LimitRange of the namespace.";
        return JobSizeErrors.NoRoomForJob.At(
            Name, $"Kubernetes would refuse the pod of the Job: {message.TrimEnd('.')}.", remedy: remedy);
    }

    private Diagnostic? CheckMemory(IReadOnlyList<ObservedNode> nodes, IEnumerable<PodOnNode> pods)
    {
        var job = new WorkloadDemand(Requests, [new PodDemand(Name)], [.. nodes.Select(node => node.Name)]);
        if (new RoomForecast(nodes, pods, [job]).Pods is not [])
            return null;

        var pod = IsRestore ? "the restore" : "a test restore";
        var alternative = IsRestore ? " If the largest file needs less memory, set restore.serverMemory." : "";
        return JobSizeErrors.NoRoomForJob.At(
            Name, $"The pod of {pod} requests {Requests}, and no node has that much left beside the servers.",
            remedy: $"Unless an autoscaler adds a node, the Job can't start. Add a node with that room.{alternative}");
    }

    private Diagnostic? CheckDisk(IReadOnlyList<ObservedNode> nodes)
    {
        var largest = (long)nodes.Max(node => node.Allocatable.GetValueOrDefault(JobSize.DiskResource));
        if (Settings.Size is not { PvcBytes: null } size || size.DiskLimit <= largest)
            return null;

        var consequence = IsRestore
            ? "Unless an autoscaler adds a larger node, the Job can't start."
            : "Backups fail once the snapshots no longer fit on the node of their Job.";
        return JobSizeErrors.NoRoomForJob.At(
            Name,
            $"The Job may need {Amounts.Bytes(size.DiskLimit)} of its node's disk, and the largest node has "
            + $"{Amounts.Bytes(largest)} for all its pods.",
            consequence, $"Set {Argument}.scratchSize, so that Jobs get a PVC.");
    }
}
