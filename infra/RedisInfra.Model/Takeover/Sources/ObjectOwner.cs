namespace RedisInfra.Model.Takeover.Sources;

/// <summary>The first owner of a Kubernetes object, such as the StatefulSet of a pod.</summary>
public sealed record ObjectOwner(string Kind, string Name, string? Uid = null);
