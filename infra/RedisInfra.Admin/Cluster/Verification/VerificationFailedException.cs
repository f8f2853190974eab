using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Cluster.Verification;

/// <summary>
/// A cluster exists but can't be used as declared: members disagree, or a client can't write and read.
/// </summary>
internal sealed class VerificationFailedException(IReadOnlyList<Diagnostic> findings, Exception? inner = null)
    : StoppedException(findings, inner);
