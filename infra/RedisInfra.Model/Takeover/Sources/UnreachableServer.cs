namespace RedisInfra.Model.Takeover.Sources;

/// <summary>A server that couldn't be asked.</summary>
/// <param name="Location">Where the server should be.</param>
/// <param name="Why">The reason.</param>
/// <param name="IsNeeded">Whether the server may be a master.</param>
public sealed record UnreachableServer(ServerLocation Location, string Why, bool IsNeeded)
{
    /// <summary>A clause for messages.</summary>
    public override string ToString() => $"{Location} can't be asked ({Why.TrimEnd('.')})";
}
