namespace RedisInfra.Cli.Deployed;

/// <summary>The pods of a deployment with Redis or ZooKeeper.</summary>
/// <param name="Location">The cluster and the namespace.</param>
/// <param name="Selector">Their label selector.</param>
internal sealed record DeployedPods(PodLocation Location, string Selector)
{
    /// <summary>
    /// Reads the pods from a Credentials resource, or from the DataCheck of an ensemble; null for other resources. Both
    /// are created before the pods, so the state has them even if the first update has failed.
    /// </summary>
    public static DeployedPods? From(StateResource resource)
    {
        var isCheckOfEnsemble = resource.Urn.Contains(
            "redisinfra:index:ZookeeperEnsemble$redisinfra:index:DataCheck::", StringComparison.Ordinal);
        if (resource.Type != "redisinfra:index:Credentials" && !isCheckOfEnsemble)
            return null;
        var location = PodLocation.Read(resource.Inputs["kubernetes"]);
        return location is null ? null : new DeployedPods(location, $"{resource.Inputs["spec"]?["pods"]}");
    }
}
