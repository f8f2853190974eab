using RedisInfra.Model.Backups;

namespace RedisInfra.Model.Takeover;

/// <summary>What is known of a deployment before its servers exist.</summary>
public sealed record TakeoverTarget
{
    /// <summary>Its name in messages.</summary>
    public string Name { get; set; } = "";

    /// <summary>Its topology.</summary>
    public BackupTopology Topology { get; set; }

    /// <summary>The declared number of replicas of each master. The switch waits for all of them.</summary>
    public int ReplicasPerShard { get; set; }

    /// <summary>The bytes for keys at all its masters together; 0 for no limit.</summary>
    public long Memory { get; set; }

    /// <summary>The number of its databases.</summary>
    public int Databases { get; set; } = 1;

    /// <summary>Its maxmemory-policy.</summary>
    public string Policy { get; set; } = "noeviction";

    /// <summary>Whether its servers load any module.</summary>
    public bool HasModules { get; set; }

    /// <summary>Whether fields of hashes can expire there; true if its version isn't known.</summary>
    public bool ExpiresFields { get; set; } = true;

    /// <summary>Whether it has TLS with a certificate authority that it makes itself.</summary>
    public bool HasOwnCa { get; set; }

    /// <summary>The name of its master in Sentinel; null for other topologies.</summary>
    public string? MasterName { get; set; }

    /// <summary>The names of its declared users.</summary>
    public IReadOnlyList<string> Users { get; set; } = [];
}
