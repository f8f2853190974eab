using System.Collections.Immutable;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Components;

/// <summary>An alert of Prometheus.</summary>
/// <param name="Name">One of <see cref="Names"/>.</param>
/// <param name="Expression">A PromQL expression that returns a result if something is wrong.</param>
/// <param name="For">The time for which the result must exist.</param>
/// <param name="Severity">A value of <see cref="AlertSeverity"/>.</param>
/// <param name="Summary">The problem in one line.</param>
/// <param name="Description">The explanation, and what to do.</param>
internal sealed record AlertRule(
    string Name, string Expression, string For, string Severity, string Summary, string Description)
{
    /// <summary>The alerts of all topologies. Users disable and route alerts by these names.</summary>
    public static ImmutableArray<string> Names { get; } =
    [
        "RedisDown", "RedisNoMetrics", "RedisSeveralMasters", "RedisNotScraped", "RedisMemberDown",
        "RedisMemoryNearlyFull", "RedisRefusesWrites", "RedisRejectedConnections", "RedisPersistenceFailing",
        "RedisWritersSlowed", "RedisSavesGivenUp", "RedisVolumeFillingUp", "RedisCertificateNotRenewed",

        "RedisReplicationBroken", "RedisReplicationLagging", "RedisReplicationLagGrowing", "RedisFullSyncsRepeating",
        "RedisWritesLackReplicas", "RedisNoFailoverTarget", "RedisFailover", "RedisFailsOverOften",
        "RedisAwaitsMaster",

        "RedisSentinelDown", "RedisSentinelNotScraped", "RedisSentinelMasterDown", "RedisSentinelTooFew",
        "RedisSentinelsDisagree", "RedisProxiesDown",

        "RedisBackupOverdue", "RedisKeysDropped", "RedisRestoreTestFailed", "RedisRestoreTestOverdue",
        "RedisBackupSuspended", "RedisBackupNotWatched",

        "TwemproxyDown", "TwemproxyNotScraped", "TwemproxyProxiesMissing", "TwemproxyKilled", "TwemproxyShardFailing",
        "TwemproxyRequestsFail", "TwemproxyShardLeftOut",

        "ZookeeperNoLeader", "ZookeeperSeveralLeaders", "ZookeeperServersMissing", "ZookeeperFollowersMissing",
        "ZookeeperVotesMissing", "ZookeeperNotScraped", "ZookeeperFsyncSlow", "ZookeeperRequestsWaiting",
        "ZookeeperSlow", "ZookeeperVolumeFillingUp", "ZookeeperCertificateNotRenewed",
    ];

    public ImmutableDictionary<string, string> Labels { get; init; } = [];

    /// <summary>Its section of the docs: a URL in a release, and a path in a clone, which has no site.</summary>
    public string Runbook { get; init; } = Docs.Link($"docs/reference/alerts.md#{Name.ToLowerInvariant()}");

    /// <summary>
    /// A condition that holds for 2 min after a counter has risen. With a longer <see cref="For"/>, the errors of one
    /// restart don't fire. Unlike a rate over 2 min, it works with every allowed scrape interval.
    /// </summary>
    public static string IsRising(string counter) => $"{counter} > {counter} offset 2m";
}

/// <summary>The severity of an alert, which follows the levels of <c>redisinfra status</c>.</summary>
internal static class AlertSeverity
{
    /// <summary>"failing": some clients get errors or wrong data now.</summary>
    public const string Critical = "critical";

    /// <summary>"at risk": clients are served, but somebody should look today.</summary>
    public const string Warning = "warning";
}
