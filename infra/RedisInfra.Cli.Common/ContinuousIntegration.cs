namespace RedisInfra.Cli.Common;

/// <summary>In continuous integration, a test whose prerequisites are missing fails instead of being skipped.</summary>
internal static class ContinuousIntegration
{
    public static bool IsActive => Environment.GetEnvironmentVariable("CI") is "true" or "1";
}
