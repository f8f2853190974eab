namespace RedisInfra.Model.Takeover;

/// <summary>A declared alias, and what exists under its name.</summary>
/// <param name="Namespace">Its namespace.</param>
/// <param name="Service">The Service; null if there is none.</param>
/// <param name="IsForeign">Whether that belongs to somebody else.</param>
/// <param name="Plan">How it comes to lead to the deployment.</param>
public sealed record Alias(string Namespace, string Name, ServiceInfo? Service, bool IsForeign, AliasPlan Plan)
{
    /// <summary>"namespace/name".</summary>
    public override string ToString() => $"{Namespace}/{Name}";
}
