namespace RedisInfra.Model.Takeover.Releases;

/// <summary>One revision of a Helm release.</summary>
/// <param name="Status">Helm's word, such as "deployed", "superseded", "failed" or "pending-upgrade".</param>
public sealed record ReleaseRevision(int Number, string Status, IReadOnlyList<RenderedObject> Objects)
{
    public string ChartVersion { get; init; } = "";

    /// <summary>The enabled dependencies of the chart itself. Helm stores no dependencies of subcharts.</summary>
    public IReadOnlyList<ChartDependency> Dependencies { get; init; } = [];

    /// <summary>The Secret in which Helm stores this revision.</summary>
    public (string Name, string Uid) Secret { get; init; }
}
