namespace RedisInfra.Model.Preflight;

/// <summary>A taint that the pods tolerate. An empty key and null match anything.</summary>
public sealed record PodToleration(string Key, string? Value, string? Effect);
