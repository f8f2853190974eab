using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>
/// The encryption key of a Job. It is read once, because the kubelet replaces its file when the Secret changes, and a
/// backup must not be encrypted with one key and signed with another.
/// </summary>
internal sealed class JobKey(string text)
{
    public string Text => text;

    public BackupSigner Signer { get; } = new(text);

    /// <returns>Null if no key is declared.</returns>
    /// <exception cref="DiagnosticException">The key is missing, or isn't the required one.</exception>
    public static JobKey? Read(BackupSettings settings)
    {
        var key = settings.IsEncrypted ? new JobKey(ReadText() ?? throw Missing(settings)) : null;
        var found = key?.Signer.Fingerprint ?? BackupKey.None;
        if (BackupKey.Check(settings.Place, found, settings.RequiredFingerprint) is { } refusal)
            throw new DiagnosticException(refusal);
        return key;
    }

    public static DiagnosticException Missing(BackupSettings settings) => new(SharedErrors.WrongKey.At(
        settings.Place, "Encrypted backups need a key, and the pod has none, or an empty one.",
        remedy: "Set encryptionSecretName to the Secret with the key."));

    private static string? ReadText()
    {
        var path = JobPod.PathOf(BackupLayout.Key);
        return JobPod.Files.Exists(path) ? BackupKey.Read(JobPod.Files.OpenRead(path)) : null;
    }
}
