using System.Collections.Immutable;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Rollout;

/// <summary>The configuration that servers have after a change, whichever arguments it comes from.</summary>
public sealed record DeclaredServers
{
    /// <summary>The default of the directive databases.</summary>
    public const int UsualDatabases = 16;

    /// <summary>The memory limit of each server, in bytes.</summary>
    public long Limit { get; init; }

    /// <summary>The servers' maxmemory in bytes; 0 for servers that aren't Redis.</summary>
    public long MaxMemory { get; init; }

    /// <summary>The servers' repl-backlog-size in bytes; null for the size in the <see cref="MemoryBudget"/>.</summary>
    public long? Backlog { get; init; }

    /// <summary>The servers' maxmemory-policy.</summary>
    public string Policy { get; init; } = "noeviction";

    /// <summary>The number of their databases.</summary>
    public int Databases { get; init; } = UsualDatabases;

    /// <summary>The number of masters that share the keys.</summary>
    public int Masters { get; init; } = 1;

    /// <summary>Whether the servers write their data to files.</summary>
    public bool Persists { get; init; }

    /// <summary>
    /// The size limit in bytes of the ephemeral data volume, which is deleted with the pod. long.MaxValue if it has no
    /// limit; null if the files are on a volume that outlives the pod.
    /// </summary>
    public long? Folder { get; init; }

    /// <summary>Whether the servers write their data to volumes that outlive the pods.</summary>
    public bool IsOnVolume => Persists && Folder is null;

    /// <summary>Whether each master has replicas.</summary>
    public bool HasReplicas { get; init; }

    /// <summary>Whether Kubernetes replaces the pods by itself, without asking <see cref="PodDeletion"/>.</summary>
    public bool IsDeployment { get; init; }

    /// <summary>The servers' version; null if it isn't known.</summary>
    public ServerVersion? Version { get; init; }

    /// <summary>The names of their modules; null unless a test pod has run.</summary>
    public ImmutableArray<string>? Modules { get; init; }

    /// <summary>Whether the maxmemory-policy can evict keys.</summary>
    public bool Evicts => Policy != "noeviction";

    /// <summary>A number as redis.conf has it: "16", "1k" for 1000, "1kb" for 1024. Null for anything else.</summary>
    public static long? AmountOf(string value)
    {
        var text = value.Trim(' ', '"', '\'').ToLowerInvariant();
        var digits = text.TrimEnd('k', 'm', 'g', 'b');
        var unit = text[digits.Length..];
        if (!long.TryParse(digits, out var number))
            return null;

        var power = unit == "" ? 0 : "bkmg".IndexOf(unit[0]);
        var factor = unit.Length == 2 ? 1024 : 1000;
        return (long)(number * Math.Pow(factor, power));
    }
}
