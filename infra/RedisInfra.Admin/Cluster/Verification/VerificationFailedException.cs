namespace RedisInfra.Admin.Cluster.Verification;

/// <summary>
/// A cluster exists but can't be used as declared: members disagree, or a client can't write and read.
/// </summary>
public sealed class VerificationFailedException(string message, Exception? inner = null) : Exception(message, inner);
