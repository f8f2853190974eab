using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// A move stopped before its end. The cluster is consistent: moved slots stay where they are, and the next run finishes
/// the open slots.
/// </summary>
public sealed class MoveStoppedException(IReadOnlyList<Diagnostic> findings, Exception inner)
    : StoppedException(findings, inner);
