namespace RedisInfra.Model.Security;

/// <summary>The Secret with users, passwords, certificates and the settings that change without a restart.</summary>
/// <param name="Pods">The label selector of the pods that mount the Secret.</param>
/// <param name="Labels">The labels of the Secret.</param>
public sealed record CredentialsSpec(string Pods, IReadOnlyDictionary<string, string> Labels);
