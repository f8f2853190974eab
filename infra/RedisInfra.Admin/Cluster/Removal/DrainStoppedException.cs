using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Cluster.Removal;

/// <summary>
/// Removing members stopped before its end. Finished steps stay, no data is lost, and the next run continues.
/// </summary>
/// <param name="cluster">The name of the cluster.</param>
/// <param name="reason">A sentence of <see cref="StoppedException.Explain(string)"/>.</param>
/// <param name="done">The finished steps.</param>
/// <param name="inner">The refusal of a later step, if that was the reason.</param>
internal sealed class DrainStoppedException(
    string cluster, string reason, IReadOnlyList<RemovalStep> done, Exception? inner = null)
    : StoppedException([Describe(cluster, reason, done)], inner)
{
    public IReadOnlyList<RemovalStep> Done { get; } = done;

    private static Diagnostic Describe(string cluster, string reason, IReadOnlyList<RemovalStep> done)
    {
        var state = done.Count == 0
            ? "No step was finished."
            : $"The finished steps are kept: {DrainFormatter.Summary(done)}.";
        return ServerErrors.ChangeStopped.At(
            $"Redis Cluster \"{cluster}\"",
            $"Removing members stopped. {reason}",
            cause: state,
            remedy: "Running the command again continues from there.");
    }
}
