using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Kubernetes.Backups;

/// <summary>Names the setting of an image that can't be pulled, because its registry may be lost for good.</summary>
internal static class JobImages
{
    /// <param name="job">The Job that has failed.</param>
    /// <param name="reasons">Why its pod isn't ready.</param>
    public static IEnumerable<Diagnostic> FindUnavailable(BackupJob job, IReadOnlyList<NotReadyReason> reasons)
    {
        foreach (var reason in reasons.Where(reason => reason.Kind == ReasonKind.ImagePull))
        {
            if (SettingOf(reason.Container, job.ReadSettings()) is { } setting)
            {
                yield return BackupErrors.ImageUnavailable.At(
                    job.Name, $"The image of the container {reason.Container} can't be pulled.",
                    remedy: $"Set {setting} to a copy in a registry that works, or correct pod.pullSecrets.");
            }
        }
    }

    private static string? SettingOf(string? container, BackupSettings? settings)
    {
        var isRestore = settings?.Restore is not null;
        return container switch
        {
            BackupLayout.Rclone => isRestore ? "restore.image" : "backups.image",
            BackupLayout.Server => isRestore ? "image (or restore.serverImage, if that is set)" : "image",
            PodLayout.Agent => "agent.image",
            _ => null,
        };
    }
}
