using RedisInfra.Model.Cluster.Removal;

namespace RedisInfra.Admin.Cluster.Removal;

/// <summary>
/// Removing members stopped before its end. Finished steps stay, no data is lost, and the next run continues.
/// </summary>
public sealed class DrainStoppedException(
    string cluster, string reason, IReadOnlyList<RemovalStep> done, Exception? inner = null)
    : Exception($"RI3320 Redis Cluster \"{cluster}\": removing members stopped: {reason}. {Words(done)}. "
        + "Running again continues from there.", inner)
{
    /// <summary>The finished steps.</summary>
    public IReadOnlyList<RemovalStep> Done { get; } = done;

    private static string Words(IReadOnlyList<RemovalStep> done) => done.Count == 0 ? "No step was finished"
        : $"{done.Count} step(s) were finished and stay ({DrainFormatter.Summary(done)})";
}
