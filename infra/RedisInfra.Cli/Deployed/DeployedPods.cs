namespace RedisInfra.Cli.Deployed;

/// <summary>The pods of a deployment with Redis.</summary>
/// <param name="Location">The cluster and the namespace.</param>
/// <param name="Selector">Their label selector.</param>
internal sealed record DeployedPods(PodLocation Location, string Selector)
{
    /// <summary>Reads the pods from a Credentials resource; null for other resources.</summary>
    public static DeployedPods? From(StateResource resource)
    {
        if (resource.Type != "redisinfra:index:Credentials")
            return null;
        var location = PodLocation.Read(resource.Inputs["kubernetes"]);
        return location is null ? null : new DeployedPods(location, $"{resource.Inputs["spec"]?["pods"]}");
    }
}
