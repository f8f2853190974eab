namespace RedisInfra.Redis.Diagnostics;

/// <summary>
/// A Kubernetes cluster, a server or a backup storage doesn't answer, or denies access. Nothing is known about its
/// state. A preview warns that it couldn't check, and an update fails.
/// </summary>
public sealed class UnreachableException(params IReadOnlyList<Diagnostic> diagnostics)
    : DiagnosticException(diagnostics);
