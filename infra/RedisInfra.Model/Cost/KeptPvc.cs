namespace RedisInfra.Model.Cost;

/// <summary>A PVC that was kept when its server was removed.</summary>
/// <param name="Group">The name of its <see cref="PvcGroup"/>.</param>
/// <param name="Bytes">Its size.</param>
public sealed record KeptPvc(string Name, string Group, long Bytes)
{
    /// <summary>The name of the input of the HealthCheck in which the provider records these PVCs.</summary>
    public const string InputName = "keptPvcs";
}
