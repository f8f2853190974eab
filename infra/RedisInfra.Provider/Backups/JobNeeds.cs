using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Backups;

/// <summary>The objects without which a Job's pod would wait for ever.</summary>
internal static class JobNeeds
{
    /// <summary>Looks for each "Secret/name/key" and "PersistentVolumeClaim/name".</summary>
    public static async Task<List<Diagnostic>> MissingAsync(
        this IKubernetesObjects objects, BackupJob job, IEnumerable<string> needs, CancellationToken token)
    {
        List<Diagnostic> missing = [];
        foreach (var need in needs.Select(text => text.Split('/')))
        {
            var place = new ObjectText("v1", need[0], job.Namespace, need[1], "");
            var why = await objects.GetAsync(place, token) is not { } found ? "it doesn't exist"
                : need is [_, _, var key] && found.SecretTexts().All(entry => entry.Key != key || entry.Value == "")
                    ? $"it has no entry \"{key}\"" : null;
            if (why is not null)
                missing.Add(new("RI7007", place.Words, $"{job.Name} needs it", why, "Create it, or correct its name"));
        }

        return [.. missing.Distinct()];
    }
}
