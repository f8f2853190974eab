using System.Text.Json.Nodes;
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
            var found = await objects.GetAsync(place, token);
            if (found is null)
                missing.Add(Missing(place, $"{job.Name} needs this object, which doesn't exist."));
            else if (need is [_, _, var key] && !HasEntry(found, key))
                missing.Add(Missing(place, $"{job.Name} needs the entry \"{key}\", which is missing or empty."));
        }

        return [.. missing.Distinct()];
    }

    private static bool HasEntry(JsonObject secret, string key) =>
        secret.SecretTexts().Any(entry => entry.Key == key && entry.Value != "");

    private static Diagnostic Missing(ObjectText place, string text) =>
        KubernetesErrors.SettingDoesNotFit.At(place.Words, text, remedy: "Create it, or correct its name.");
}
