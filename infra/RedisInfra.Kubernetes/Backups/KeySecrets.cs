using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using RedisInfra.Contract.Backups.Format;

namespace RedisInfra.Kubernetes.Backups;

/// <summary>Reads which encryption key the Jobs of backups get.</summary>
public static class KeySecrets
{
    /// <summary>A fingerprint is slow to compute on purpose, and one update needs it many times.</summary>
    private static readonly ConcurrentDictionary<string, string> s_fingerprints = new();

    /// <summary>The name of the Secret with the Job's key; null if the Job has no key.</summary>
    public static string? NameIn(BackupJob job) => job.Spec.At("template", "spec", "volumes").Items()
        .FirstOrDefault(volume => volume["name"].Text() == BackupKey.Entry)?.At("secret", "secretName").Text();

    /// <summary>The fingerprint of the key in a Secret; null if the Secret or its key is missing.</summary>
    public static string? FingerprintOf(JsonObject? secret)
    {
        using var entry = new MemoryStream(Convert.FromBase64String(secret.At("data", BackupKey.Entry).Text()));
        return BackupKey.Read(entry) is { } key
            ? s_fingerprints.GetOrAdd(key, text => new BackupSigner(text).Fingerprint)
            : null;
    }
}
