using System.Collections.Immutable;

namespace RedisInfra.Model.Preflight;

/// <summary>The objects that exist once servers have started on a storage on NFS.</summary>
/// <param name="Key">The storage, as one of the <see cref="ImmutableKeys"/>.</param>
/// <param name="PodPrefix">The first part of the names of the servers' pods.</param>
/// <param name="Secrets">The Secrets that assign the folders. No server starts before its Secret exists.</param>
public sealed record NfsUse(string Key, string PodPrefix, ImmutableArray<string> Secrets);
