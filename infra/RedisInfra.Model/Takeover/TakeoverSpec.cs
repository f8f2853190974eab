using RedisInfra.Model.Takeover.Services;

namespace RedisInfra.Model.Takeover;

/// <summary>The input record of a takeover's DataImportCheck and DataImport.</summary>
/// <param name="Request">The source, the deployment, and what the user has agreed to.</param>
/// <param name="Routes">The Services that the switch leads to the deployment.</param>
public sealed record TakeoverSpec(TakeoverRequest Request, AliasRoutes Routes)
{
    /// <summary>The value of the input <c>kind</c>.</summary>
    public const string Kind = "takeover";
}
