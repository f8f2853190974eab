using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Backups;

/// <summary>
/// Compares the key that the declared Jobs would get with the key that the deployment must use. All values are
/// fingerprints, or <see cref="BackupKey.None"/>.
/// </summary>
/// <param name="Found">The key in the declared Secret; null if the Secret or its key is missing.</param>
/// <param name="Declared">The declared fingerprint; null if none is declared.</param>
/// <param name="Used">The key that the deployment has used so far; null if its backups are new.</param>
internal sealed record BackupKeyCheck(string? Found, string? Declared, string? Used)
{
    /// <summary>See <see cref="BackupSettings.RequiredFingerprint"/>.</summary>
    public string? Required => Declared ?? Used;

    /// <summary>The key that the Jobs require after this update; null if that isn't known yet.</summary>
    public string? Next => Required ?? Found;

    /// <summary>Whether a new fingerprint is declared, and the Secret still has the previous key.</summary>
    public bool IsSecretBehind => Found == Used && Found != Required;

    /// <param name="client">The Kubernetes cluster.</param>
    /// <param name="backups">The declared backups.</param>
    /// <param name="recorded">
    /// The required key in the state. It only counts without a CronJob, because an update that failed may have left it.
    /// </param>
    /// <param name="cancellationToken">Cancels the reads.</param>
    public static async Task<BackupKeyCheck> ReadAsync(
        IKubeClient client, DeclaredBackups backups, string? recorded, CancellationToken cancellationToken)
    {
        var job = backups.Job;
        var found = BackupKey.None;
        if (KeySecrets.NameIn(job) is { } name)
        {
            var secret = await client.GetAsync(new("v1", "Secret", job.Namespace, name), cancellationToken);
            found = KeySecrets.FingerprintOf(secret);
        }

        var deployed = await client.FindJobOfCronJobAsync(job.Namespace, job.Name, cancellationToken);
        return new(found, backups.Spec.KeyFingerprint, deployed?.ReadSettings()?.RequiredFingerprint ?? recorded);
    }

    /// <summary>The refusal of a changed key; otherwise null. A missing key is reported with the Job's needs.</summary>
    public Diagnostic? Refusal(string where) => Found is null ? null : BackupKey.Check(where, Found, Required);
}
