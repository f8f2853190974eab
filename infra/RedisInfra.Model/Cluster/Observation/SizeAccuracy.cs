namespace RedisInfra.Model.Cluster.Observation;

/// <summary>How exact the MEMORY USAGE of a key is.</summary>
public enum SizeAccuracy
{
    /// <summary>A string, or a small collection.</summary>
    Exact,

    /// <summary>A collection of which every element was counted, but without the allocator's rounding.</summary>
    AllElements,

    /// <summary>A collection of which only the first elements may have been counted.</summary>
    Extrapolated,
}
