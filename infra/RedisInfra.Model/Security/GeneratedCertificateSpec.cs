using System.Collections.Immutable;

namespace RedisInfra.Model.Security;

/// <summary>A certificate for servers that the deployment's own CA signs.</summary>
/// <param name="Name">The name of the CA.</param>
/// <param name="Names">The DNS names and IP addresses of the servers.</param>
/// <param name="ValidityDays">The time until the certificate expires.</param>
public sealed record GeneratedCertificateSpec(string Name, ImmutableArray<string> Names, int ValidityDays)
{
    /// <summary>Any string. When it changes, the CA and the certificate are replaced.</summary>
    public string? Revision { get; init; }

    /// <summary>A later <see cref="Revision"/>, whose CA is created in advance for applications to trust.</summary>
    public string? NextRevision { get; init; }

    /// <summary>The deployment whose generated CA a new resource takes; null for none.</summary>
    public Predecessor? Predecessor { get; init; }
}
