using System.Collections.Immutable;

namespace RedisInfra.Model.Preflight;

/// <summary>The objects that exist once servers have started on a storage on NFS.</summary>
/// <param name="Argument">The component's argument with the storage.</param>
/// <param name="PodPrefix">The first part of the names of the servers' pods.</param>
/// <param name="Secrets">The Secrets that assign the folders. No server starts before its Secret exists.</param>
public sealed record NfsUse(string Argument, string PodPrefix, ImmutableArray<string> Secrets);
