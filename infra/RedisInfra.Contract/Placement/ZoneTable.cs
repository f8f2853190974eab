namespace RedisInfra.Contract.Placement;

/// <summary>
/// The file from which agents learn their zones, because they have no access to the Kubernetes API. Each line is
/// "node NAME ZONE", "pod NAME ZONE", or "no-zones". A node without a zone has an empty ZONE.
/// </summary>
/// <param name="Text">The content of the file. It is empty if the nodes couldn't be read.</param>
public sealed record ZoneTable(string Text)
{
    private const string NoZones = "no-zones";

    /// <param name="nodes">The nodes of the Kubernetes cluster.</param>
    /// <param name="pinned">
    /// The pods whose volumes keep them in their zones. They still know their zones when all nodes have been replaced.
    /// </param>
    public static ZoneTable Create(IReadOnlyCollection<Place> nodes, IEnumerable<PlacedPod> pinned)
    {
        if (nodes.All(node => node.Zone is null))
            return new(NoZones);
        var ofNodes = nodes.Select(node => $"node {node.Node} {node.Zone}");
        var ofPods = pinned.Select(pod => $"pod {pod.Name} {pod.Place.Zone}");
        return new(string.Join('\n', ofNodes.Concat(ofPods).Order(StringComparer.Ordinal)));
    }

    /// <summary>The place of a pod; null if its node or its zone is unknown.</summary>
    /// <param name="zoneLabel">
    /// The pod's <see cref="Place.ZoneLabel"/>, which Kubernetes 1.35 copies from the node; null or "" without it.
    /// </param>
    public Place? Find(string pod, string node, string? zoneLabel)
    {
        if (node == "")
            return null;
        if (!string.IsNullOrEmpty(zoneLabel))
            return new(node, zoneLabel);
        if (Text == NoZones)
            return new(node, Zone: null);
        if ((ValueAfter($"node {node} ") ?? ValueAfter($"pod {pod} ")) is not { } zone)
            return null;
        return new(node, zone == "" ? null : zone);
    }

    private string? ValueAfter(string prefix)
    {
        foreach (var line in Text.AsSpan().EnumerateLines())
        {
            if (line.StartsWith(prefix, StringComparison.Ordinal))
                return line[prefix.Length..].ToString();
        }

        return null;
    }
}
