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
