namespace RedisInfra.Model.Preflight;

/// <summary>
/// A taint that the pods tolerate. An empty key matches any key, and a null value or effect matches any value or
/// effect.
/// </summary>
public sealed record PodToleration(string Key, string? Value, string? Effect);
