using System.Collections.Immutable;

namespace RedisInfra.Model.Health.Observed;

/// <summary>A certificate that the deployment's pods present to their clients.</summary>
/// <param name="Secret">The Secret from which the pods mount it.</param>
/// <param name="DnsNames">The names for which it is valid. They may begin with a wildcard.</param>
public sealed record ServedCertificate(string Secret, ImmutableArray<string> DnsNames)
{
    /// <summary>The Secrets that give clients a CA which hasn't signed the certificate.</summary>
    public ImmutableArray<string> SecretsWithOtherCa { get; init; } = [];
}
