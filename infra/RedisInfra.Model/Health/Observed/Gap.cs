namespace RedisInfra.Model.Health.Observed;

/// <summary>Objects that couldn't be read.</summary>
/// <param name="Name">The name of the object; null for all objects of the kind.</param>
/// <param name="Reason">The API server's error, or why it gave no answer.</param>
public sealed record Gap(string Kind, string? Name, string Reason)
{
    /// <summary>The missing RBAC permission, such as "list on pods"; null if the reason is something else.</summary>
    public string? Permission { get; init; }

    /// <summary>Whether the cluster doesn't have the kind, so that its objects aren't expected either.</summary>
    public bool IsNotServed { get; init; }
}
