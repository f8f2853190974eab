namespace RedisInfra.Cli.Status;

/// <summary>The pods of a deployment with Redis.</summary>
/// <param name="Location">The cluster and the namespace.</param>
/// <param name="Selector">Their label selector.</param>
internal sealed record PodGroup(PodLocation Location, string Selector)
{
    /// <summary>Reads the group from a Credentials resource; null for other resources.</summary>
    public static PodGroup? From(StateResource resource)
    {
        if (resource.Type != "redisinfra:index:Credentials")
            return null;
        var location = PodLocation.Read(resource.Inputs["kubernetes"]);
        return location is null ? null : new PodGroup(location, $"{resource.Inputs["spec"]?["pods"]}");
    }
}
