using RedisInfra.Model.Cluster.Repair;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Cluster.Repair;

/// <summary>
/// A repair stopped before its end. Finished steps stay and are complete, and the next run continues.
/// </summary>
internal sealed class RepairStoppedException(string where, IReadOnlyList<RepairStep> done, Exception inner)
    : StoppedException([Describe(where, done, inner)], inner)
{
    public IReadOnlyList<RepairStep> Done { get; } = done;

    private static Diagnostic Describe(string where, IReadOnlyList<RepairStep> done, Exception inner)
    {
        var reason = inner is OperationCanceledException ? Explain("it was cancelled") : Explain(inner);
        var state = done.Count == 0
            ? "No step was finished."
            : $"It keeps {Amounts.Count(done.Count, "finished step")}.";
        return ServerErrors.ChangeStopped.At(
            where,
            $"The repair stopped. {reason}",
            cause: state,
            remedy: "Running the command again continues from there.");
    }
}
