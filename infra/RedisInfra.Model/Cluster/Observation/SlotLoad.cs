namespace RedisInfra.Model.Cluster.Observation;

/// <summary>The data of one slot at its owner.</summary>
/// <param name="Keys">Number of keys.</param>
/// <param name="Bytes">Their memory in bytes: measured if the server reports it, else estimated.</param>
public readonly record struct SlotLoad(long Keys, long Bytes);
