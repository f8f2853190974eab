namespace RedisInfra.Model.Takeover.Releases;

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
