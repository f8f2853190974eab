namespace RedisInfra.Redis.Diagnostics;

public enum Severity
{
    /// <summary>Useful to know; nothing is stopped.</summary>
    Info,

    /// <summary>Allowed, but probably a mistake; nothing is stopped.</summary>
    Warning,

    /// <summary>Refused: nothing is changed until it is fixed.</summary>
    Error,
}
