namespace RedisInfra.Model.Security;

/// <summary>A password that is generated once.</summary>
/// <param name="Key">The key under which the password is stored in the deployment's Secret NAME-generated.</param>
public sealed record GeneratedPasswordSpec(string Key)
{
    /// <summary>The deployment whose password of the same user a new resource takes; null for none.</summary>
    public Predecessor? Predecessor { get; init; }
}
