namespace RedisInfra.Model.Preflight.Scheduling;

/// <summary>A pod that takes room on a node.</summary>
public sealed record PodOnNode(string Node, Room Requests);
