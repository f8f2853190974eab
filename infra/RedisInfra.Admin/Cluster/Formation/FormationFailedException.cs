using RedisInfra.Model.Cluster.Formation;

namespace RedisInfra.Admin.Cluster.Formation;

/// <summary>Forming didn't finish in time. Finished steps stay, and the next run continues.</summary>
public sealed class FormationFailedException(
    string cluster, string reason, IReadOnlyList<FormationStep> done, Exception? inner = null)
    : Exception(Words(cluster, reason, done), inner)
{
    /// <summary>The finished steps.</summary>
    public IReadOnlyList<FormationStep> Done { get; } = done;

    private static string Words(string cluster, string reason, IReadOnlyList<FormationStep> done)
    {
        var what = done.Count == 0
            ? "Nothing was changed"
            : $"{done.Count} step(s) were finished and stay ({FormationFormatter.Summary(done)})";
        var where = $"RI3020 Redis Cluster \"{cluster}\"";
        return $"{where} isn't formed: {reason}. {what}. Running again continues from there.";
    }
}
