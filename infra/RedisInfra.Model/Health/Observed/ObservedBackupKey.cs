namespace RedisInfra.Model.Health.Observed;

/// <summary>The encryption key that the next Job of a CronJob would get.</summary>
/// <param name="Secret">The name of its Secret.</param>
/// <param name="Found">The fingerprint of the key in that Secret; null if the Secret has no key.</param>
/// <param name="Required">The fingerprint that the Job requires.</param>
public sealed record ObservedBackupKey(string Secret, string? Found, string Required);
