using System.Collections.Immutable;
using RedisInfra.Contract.Servers;

namespace RedisInfra.Model.Rollout;

/// <summary>The configuration that servers have after a change, whichever arguments it comes from.</summary>
public sealed record DeclaredServers : ServerLimits
{
    /// <inheritdoc cref="DataCheckSpec.Deployment"/>
    public string Deployment { get; init; } = "NAME";

    /// <summary>The servers' maxmemory-policy.</summary>
    public string Policy { get; init; } = "noeviction";

    /// <summary>The number of masters that share the keys.</summary>
    public int Masters { get; init; } = 1;

    /// <summary>Whether the servers write their data to files.</summary>
    public bool Persists { get; init; }

    /// <summary>Whether they keep their AOF, with the flushes in its folder.</summary>
    public bool HasAof { get; init; } = true;

    /// <summary>
    /// The size limit in bytes of the ephemeral data volume, which is deleted with the pod. long.MaxValue if it has no
    /// limit; null if the files are on a volume that outlives the pod.
    /// </summary>
    public long? Folder { get; init; }

    /// <summary>Whether the servers write their data to volumes that outlive the pods.</summary>
    public bool IsOnVolume => Persists && Folder is null;

    /// <summary>Whether Kubernetes replaces the pods by itself, without asking <see cref="PodDeletion"/>.</summary>
    public bool IsDeployment { get; init; }

    /// <summary>The names of their modules; null unless a test pod has run.</summary>
    public ImmutableArray<string>? Modules { get; init; }

    /// <summary>Whether the maxmemory-policy can evict keys.</summary>
    public bool Evicts => Policy != "noeviction";
}
