using System.Collections.Immutable;

namespace RedisInfra.Model.Preflight;

/// <summary>An existing Secret with a certificate for servers.</summary>
/// <param name="Argument">The component's argument with the Secret, for messages.</param>
/// <param name="Secret">The name of the Secret.</param>
/// <param name="Hosts">The names that the certificate must match.</param>
public sealed record CertificateNeed(string Argument, string Secret, ImmutableArray<string> Hosts)
{
    internal bool IsSame(CertificateNeed other) => Secret == other.Secret && Hosts.SequenceEqual(other.Hosts);
}
