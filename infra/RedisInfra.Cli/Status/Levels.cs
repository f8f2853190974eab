using RedisInfra.Model.Health.Findings;

namespace RedisInfra.Cli.Status;

/// <summary>The names of the levels of health, for people and in JSON.</summary>
internal static class Levels
{
    public static string NameOf(HealthLevel level) => level switch
    {
        HealthLevel.Ok => "ok",
        HealthLevel.AtRisk => "at risk",
        HealthLevel.Unknown => "unknown",
        _ => "failing",
    };
}
