namespace RedisInfra.Runner.Testing;

/// <summary>In continuous integration, the build runs the analyzers, and a skipped test is a failure.</summary>
internal static class ContinuousIntegration
{
    public static bool IsActive => Environment.GetEnvironmentVariable("CI") is "true" or "1";
}
