namespace RedisInfra.Contract.Placement;

/// <summary>A pod and its place.</summary>
/// <param name="Name">The name of the pod, or its host name.</param>
public sealed record PlacedPod(string Name, Place Place);
