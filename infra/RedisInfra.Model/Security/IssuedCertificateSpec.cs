using System.Collections.Immutable;
using System.Text.Json.Nodes;

namespace RedisInfra.Model.Security;

/// <summary>A certificate for servers that cert-manager issues.</summary>
/// <param name="Certificate">The manifest of the Certificate. Its Secret has the same name.</param>
/// <param name="Names">The DNS names and IP addresses of the servers.</param>
public sealed record IssuedCertificateSpec(JsonObject Certificate, ImmutableArray<string> Names)
{
    /// <summary>The names at which clients connect. A wildcard stands for the name of any pod.</summary>
    public IEnumerable<string> Hosts => Names.Select(name => name.Replace("*", "pod", StringComparison.Ordinal));
}
