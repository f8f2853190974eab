namespace RedisInfra.Model.Storage;

/// <summary>A PVC template of a StatefulSet, or the PVC of a single server.</summary>
/// <param name="Name">The name of the template or the PVC.</param>
/// <param name="Size">A Kubernetes quantity such as 10Gi.</param>
/// <param name="StorageClass">The storage class; null for the default class.</param>
public sealed record DeclaredPvc(string Name, string Size, string? StorageClass);
