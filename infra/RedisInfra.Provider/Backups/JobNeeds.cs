using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Model.Errors;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Backups;

/// <summary>Checks the objects that a Job refers to. Without them, its pod would wait forever.</summary>
internal static class JobNeeds
{
    /// <summary>Returns a finding for each object or entry that is missing.</summary>
    public static async Task<List<Diagnostic>> MissingAsync(
        this IKubeClient client, BackupJob job, IEnumerable<JobNeed> needs, CancellationToken cancellationToken)
    {
        List<Diagnostic> missing = [];
        foreach (var need in needs)
        {
            var objectRef = new KubeObjectRef("v1", need.Kind, job.Namespace, need.Name);
            var found = await client.GetAsync(objectRef, cancellationToken);
            if (found is null)
                missing.Add(Missing(objectRef, $"{job.Name} needs this object, which doesn't exist."));
            else if (need.Key is { } key && string.IsNullOrEmpty(found.SecretText(key)))
                missing.Add(Missing(objectRef, $"{job.Name} needs the entry \"{key}\", which is missing or empty."));
        }

        return [.. missing.Distinct()];
    }

    private static Diagnostic Missing(KubeObjectRef objectRef, string text)
    {
        var remedy = objectRef.Kind == "PersistentVolumeClaim"
            ? "If the PVC is for an NFS export, up creates it. Otherwise create it, or correct its name."
            : "Create it, or correct its name.";
        return KubernetesErrors.SettingDoesNotFit.At(objectRef.DisplayName, text, remedy: remedy);
    }
}
