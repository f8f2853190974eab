namespace RedisInfra.Cli.Status;

/// <summary>The pods of a deployment with Redis.</summary>
/// <param name="Place">The cluster and the namespace.</param>
/// <param name="Selector">Their label selector.</param>
internal sealed record PodGroup(PodLocation Place, string Selector)
{
    /// <summary>Reads it from the resource that gives the pods their users; null for other resources.</summary>
    public static PodGroup? From(StateResource resource) =>
        resource.Type == "redisinfra:index:Credentials" && PodLocation.Read(resource.Inputs["kubernetes"]) is { } place
            ? new PodGroup(place, $"{resource.Inputs["spec"]?["pods"]}")
            : null;
}
