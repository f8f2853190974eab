namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>Tells the provider that a preview only searches for drift, which an uneven fill isn't.</summary>
public static class FillSwitch
{
    /// <summary>The environment variable that, if it is set, keeps an uneven fill from causing an update.</summary>
    public const string Variable = "REDISINFRA_IGNORE_FILL";
}
