namespace RedisInfra.Model.Shared;

/// <summary>
/// Tells the provider which previews and updates belong to the same command, although they run in several processes.
/// </summary>
public static class RunId
{
    /// <summary>The environment variable that the command line sets to another value in each run.</summary>
    public const string Variable = "REDISINFRA_RUN_ID";
}
