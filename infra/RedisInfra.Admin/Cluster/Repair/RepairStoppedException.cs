using RedisInfra.Model.Cluster.Repair;

namespace RedisInfra.Admin.Cluster.Repair;

/// <summary>
/// A repair stopped before its end. Finished steps stay and are complete, and the next run continues.
/// </summary>
public sealed class RepairStoppedException(
    string where, string reason, IReadOnlyList<RepairStep> done, Exception inner)
    : Exception($"RI3409 {where}: the repair stopped: {reason.TrimEnd('.')}. {Words(done)}. Running again continues "
        + "from there.", inner)
{
    /// <summary>The finished steps.</summary>
    public IReadOnlyList<RepairStep> Done { get; } = done;

    private static string Words(IReadOnlyList<RepairStep> done) => done.Count == 0 ? "No step was taken"
        : $"{done.Count} step(s) were taken and stay";
}
