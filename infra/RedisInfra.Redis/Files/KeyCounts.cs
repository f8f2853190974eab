namespace RedisInfra.Redis.Files;

/// <summary>What has become of the keys of one file that belong to one server.</summary>
public sealed class KeyCounts
{
    /// <summary>The keys that were added.</summary>
    public long Added { get; set; }

    /// <summary>The keys that the server already had.</summary>
    public long Existing { get; set; }

    /// <summary>The added and existing keys that can't expire.</summary>
    public long Persistent { get; set; }

    /// <summary>The keys that were left out, because they had expired.</summary>
    public long Expired { get; set; }

    /// <summary>The keys that were left out, because the file's shard didn't serve them.</summary>
    public long Misplaced { get; set; }
}
