namespace RedisInfra.Model.Preflight;

/// <summary>A storage class that PVCs use.</summary>
/// <param name="Argument">The component's argument for the storage class, for messages.</param>
/// <param name="StorageClass">The class; null for the default class, and "" for volumes without a class.</param>
public sealed record PvcNeed(string Argument, string? StorageClass);
