namespace RedisInfra.Model.Takeover.Releases;

/// <summary>A Helm release, as Helm's Secrets describe it.</summary>
/// <param name="Revisions">
/// Oldest first. There are none after <c>helm uninstall</c>, or if a tool such as Argo CD only renders the chart.
/// </param>
public sealed record HelmRelease(string Namespace, string Name, IReadOnlyList<ReleaseRevision> Revisions)
{
    /// <summary>Why the Secrets couldn't be read, as a clause; null if they were read.</summary>
    public string? ReadFailure { get; init; }

    /// <summary>Whether a command of Helm is running, or was killed.</summary>
    public bool IsPending =>
        Revisions is [.., { Status: "pending-install" or "pending-upgrade" or "pending-rollback" or "uninstalling" }];

    /// <summary>
    /// The objects that the release may have now. A failed or pending revision may be applied in part, or be rolled
    /// back, so such revisions count together with the last deployed revision.
    /// </summary>
    public IEnumerable<RenderedObject> Objects
    {
        get
        {
            if (Revisions is [.., { Status: "uninstalled" }])
                return [];
            var deployed = Revisions.LastOrDefault(revision => revision.Status == "deployed")?.Number ?? 0;
            return Revisions.Where(revision => revision.Number >= deployed).SelectMany(revision => revision.Objects);
        }
    }

    public bool Renders(ObjectName id) => Objects.Any(rendered => rendered.Id == id);
}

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

/// <summary>An entry of <c>dependencies</c> in Chart.yaml.</summary>
/// <param name="Name">Its alias, or else the name of its chart.</param>
/// <param name="Condition">The paths of the values that enable it, separated by commas; "" for none.</param>
public sealed record ChartDependency(string Name, string Condition)
{
    /// <summary>Helm follows the first of these values that is set.</summary>
    internal string[] Values =>
        Condition.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
}

/// <summary>An object in the manifest of a Helm release.</summary>
/// <param name="Template">
/// The path in its "# Source:" line, such as "shop/charts/redis/templates/service.yaml"; "" if a post-renderer has
/// removed that line.
/// </param>
public sealed record RenderedObject(string ApiVersion, ObjectName Id, string Template)
{
    /// <summary>Null if the manifest leaves the namespace to the release.</summary>
    public string? Namespace { get; init; }

    /// <summary>The images of a workload's containers. Init containers are left out.</summary>
    public IReadOnlyList<string> Images { get; init; } = [];

    /// <summary>The path of its chart: "shop", or "shop/charts/redis". A subchart appears under its alias.</summary>
    internal string Chart => Template.Split("/templates/")[0];
}
