namespace RedisInfra.Redis.Diagnostics;

/// <summary>
/// A Kubernetes cluster, a server or a backup target doesn't answer, or doesn't let us in. Nothing is known about its
/// state. A preview warns that it couldn't check, and an update fails.
/// </summary>
public sealed class UnreachableException(params IReadOnlyList<Diagnostic> diagnostics)
    : DiagnosticException(diagnostics);
