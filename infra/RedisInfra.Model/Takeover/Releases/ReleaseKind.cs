namespace RedisInfra.Model.Takeover.Releases;

/// <summary>The part that an installation of Redis has in a Helm release.</summary>
public enum ReleaseKind
{
    /// <summary>Helm's Secrets don't exist, or can't be read.</summary>
    Unknown,

    /// <summary>The release only has this Redis, with its proxies and exporters.</summary>
    OnlyRedis,

    /// <summary>Redis has a chart of its own, which is a dependency of an application's chart.</summary>
    Subchart,

    /// <summary>The chart that renders Redis also renders objects that aren't known to belong to Redis.</summary>
    OwnTemplates,

    /// <summary>The release doesn't render this Redis.</summary>
    NoRedis,
}
