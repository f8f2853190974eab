using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Cluster.Formation;

/// <summary>Forming didn't finish in time. Finished steps stay, and the next run continues.</summary>
internal sealed class FormationFailedException(string cluster, string reason, IReadOnlyList<FormationStep> done)
    : StoppedException([Describe(cluster, reason, done)], inner: null)
{
    public IReadOnlyList<FormationStep> Done { get; } = done;

    private static Diagnostic Describe(string cluster, string reason, IReadOnlyList<FormationStep> done)
    {
        var state = done.Count == 0
            ? "Nothing was changed."
            : $"The finished steps are kept: {FormationFormatter.Summary(done)}.";
        return ServerErrors.ChangeStopped.At(
            $"Redis Cluster \"{cluster}\"",
            $"The cluster wasn't formed in time. {Explain(reason)}",
            cause: state,
            remedy: "Running the command again continues from there.");
    }
}
