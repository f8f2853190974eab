using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Takeover.Releases;

/// <summary>
/// Tells the objects of a Redis installation from the rest of its Helm release. A release with only Redis is removed
/// with its history, so every doubt counts against <see cref="ReleaseKind.OnlyRedis"/>.
/// </summary>
/// <param name="Servers">The workloads of the installation's servers and Sentinels.</param>
public sealed record ReleaseContents(HelmRelease Release, IReadOnlyList<ObjectName> Servers)
{
    private const string SubchartFolder = "/charts/";

    private static readonly string[] s_redisWords = ["redis", "valkey"];

    /// <summary>
    /// The word "proxy" isn't enough: oauth2-proxy is an application that comes with Redis, and twemproxy may have
    /// pools with other servers.
    /// </summary>
    private static readonly string[] s_helperImages = ["haproxy", "redis-exporter", "redis_exporter"];

    private static readonly string[] s_supportingKinds =
    [
        "Service", "ConfigMap", "Secret", "PersistentVolumeClaim", "ServiceAccount", "Role", "RoleBinding",
        "PodDisruptionBudget", "NetworkPolicy", "HorizontalPodAutoscaler", "VerticalPodAutoscaler", "ServiceMonitor",
        "PodMonitor", "PrometheusRule",
    ];

    public ReleaseKind Kind
    {
        get
        {
            if (Release.ReadFailure is not null || Release.Revisions.Count == 0)
                return ReleaseKind.Unknown;
            if (!Servers.Any(Release.Renders))
                return ReleaseKind.NoRedis;
            if (!Others.Any())
                return ReleaseKind.OnlyRedis;
            return SubchartIn([.. Release.Objects]) is null ? ReleaseKind.OwnTemplates : ReleaseKind.Subchart;
        }
    }

    /// <summary>The value that disables the subchart and no other dependency; null if none is known.</summary>
    public string? EnablingValue
    {
        get
        {
            if (SubchartIn([.. Release.Objects])?.Split(SubchartFolder) is not [_, var name])
                return null;
            var dependencies = LastWithRedis!.Dependencies;
            var value = dependencies.FirstOrDefault(dependency => dependency.Name == name)?.Values.FirstOrDefault();
            return dependencies.Count(dependency => dependency.Values.Contains(value)) == 1 ? value : null;
        }
    }

    /// <summary>The objects that are known to belong to Redis, also if the release no longer renders them.</summary>
    public IEnumerable<RenderedObject> RedisObjects
    {
        get
        {
            if (Kind == ReleaseKind.OnlyRedis)
                return Release.Objects;
            var objects = LastWithRedis?.Objects ?? [];
            var subchart = SubchartIn(objects);
            return objects.Where(rendered => rendered.Chart == subchart && IsUsualPart(rendered));
        }
    }

    /// <summary>What the release has, as a sentence.</summary>
    public string Description => Kind switch
    {
        ReleaseKind.OnlyRedis => $"The Helm release {Release.Name} has only Redis.",
        ReleaseKind.Subchart => $"Redis is a subchart of the Helm release {Release.Name}.",
        ReleaseKind.OwnTemplates => $"The Helm release {Release.Name} renders Redis together with "
            + $"{Amounts.List(Others.Select(other => $"{other.Id}").Distinct())}.",
        ReleaseKind.NoRedis => $"The Helm release {Release.Name} no longer renders Redis.",
        _ => $"It isn't known what the Helm release {Release.Name} contains: "
            + $"{Release.ReadFailure ?? "Helm has no Secrets of that release"}.",
    };

    /// <summary>How the user takes Redis out of the release after the switch; null if that isn't needed.</summary>
    public string? RemovalStep => Kind switch
    {
        ReleaseKind.OnlyRedis or ReleaseKind.NoRedis => null,
        ReleaseKind.Unknown => $"Check the release with `helm -n {Release.Namespace} get manifest {Release.Name}`: see "
            + Docs.Link("docs/runbooks/delete-data.md#retire-a-helm-release."),
        ReleaseKind.Subchart when EnablingValue is { } value =>
            $"{DestructiveAdvice.DisableSubchart(UpgradeCommand(value))}.",
        _ => $"{DestructiveAdvice.RemoveRedisFromChart(Release.Name)}.",
    };

    private ReleaseRevision? LastWithRedis =>
        Release.Revisions.LastOrDefault(revision => revision.Objects.Any(IsServer));

    /// <summary>The objects that aren't known to belong to Redis.</summary>
    private IEnumerable<RenderedObject> Others
    {
        get
        {
            var charts = Release.Objects.Where(IsServer).Select(server => server.Chart).ToHashSet();
            return Release.Objects.Where(rendered => !IsServer(rendered) && !BelongsToRedis(rendered));

            bool BelongsToRedis(RenderedObject rendered) =>
                charts.Contains(rendered.Chart) && IsUsualPart(rendered) && IsNamedAfterRedis(rendered);
        }
    }

    /// <summary>Helm doesn't store where a chart came from. Without a version, Helm would take the newest.</summary>
    private string UpgradeCommand(string value)
    {
        var revision = Release.Revisions.LastOrDefault(revision => revision.Status == "deployed") ?? LastWithRedis!;
        return $"helm -n {Release.Namespace} upgrade {Release.Name} CHART --version {revision.ChartVersion} "
            + $"--reuse-values --set {value}=false";
    }

    /// <summary>The path of the subchart that has all servers and no application; null if there is none.</summary>
    private string? SubchartIn(IReadOnlyList<RenderedObject> objects)
    {
        var charts = objects.Where(IsServer).Select(server => server.Chart).Distinct().ToList();
        if (charts is not [var chart] || !chart.Contains(SubchartFolder))
            return null;

        // Disabling a subchart also disables its own dependencies.
        var disabled = objects.Where(rendered => rendered.Template.StartsWith($"{chart}/", StringComparison.Ordinal));
        return disabled.All(IsUsualPart) ? chart : null;
    }

    private bool IsServer(RenderedObject rendered) => Servers.Contains(rendered.Id);

    /// <summary>Whether charts of Redis have such an object.</summary>
    private bool IsUsualPart(RenderedObject rendered)
    {
        if (IsServer(rendered))
            return true;
        // Templates such as extra-list.yaml render whatever the user has put into the values.
        if (LastSegment(rendered.Template).StartsWith("extra", StringComparison.Ordinal))
            return false;
        if (rendered.Id.Kind == "Deployment")
            return rendered.Images.Count > 0 && rendered.Images.All(IsHelperImage);
        return s_supportingKinds.Contains(rendered.Id.Kind);
    }

    private static bool IsHelperImage(string image) => s_helperImages.Any(LastSegment(image).Contains);

    private static bool IsNamedAfterRedis(RenderedObject rendered) =>
        s_redisWords.Any(word => LastSegment(rendered.Chart).Contains(word) || rendered.Id.Name.Contains(word));

    private static string LastSegment(string path) => path.Split('/')[^1];
}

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
