namespace Lab.Tests.Takeover;

/// <summary>A chart in the folder "charts" with its values, and the names that it has as the release "shop".</summary>
/// <param name="Folder">The folder of the chart.</param>
/// <param name="Servers">The labels of the pods with servers.</param>
/// <param name="Aliases">The Services that clients use. Writers use the first one.</param>
internal sealed record Chart(string Folder, string Servers, params string[] Aliases)
{
    public const string Release = "shop";
    public const string Password = "tEnLetters";
    public const string Certificate = "shop-redis-crt";

    private const string UserPassword = "the-password-of-the-application";
    private const string UserRules = "~* &* +@all -@admin";

    /// <summary>A master with a replica, as Bitnami's chart installs them by default.</summary>
    private static readonly Chart s_replication =
        new("redis", "helm.sh/chart=redis-1.0.0", "shop-redis-master", "shop-redis-replicas");

    private static readonly (string, string?)[] s_standalone = [("topology", "standalone"), ("replicas", null)];

    public static Chart SingleServer { get; } =
        s_replication with { Values = ["replicas=0"], Aliases = ["shop-redis-master"] };

    public static Chart Sentinel { get; } = s_replication with
    {
        Values = ["sentinel=true"],
        Aliases = ["shop-redis"],
        HasSentinels = true,
        ClientOptions = $"26379,serviceName=mymaster,password={Password}",
    };

    public static Dictionary<string, Chart> Others { get; } = new()
    {
        ["replication"] = s_replication,
        ["subchart"] = s_replication with { Folder = "application", Settings = s_standalone },
        ["tls"] = s_replication with
        {
            Values = ["tls=true", $"users[0]=app on >{UserPassword} {UserRules}"],
            ClientOptions = $"6379,ssl=true,user=app,password={UserPassword}",
            Settings =
            [
                .. s_standalone,
                ("tls.secretName", Certificate),
                ("users", $"[ {{ name: app, rules: '{UserRules}', password: {UserPassword} }} ]"),
            ],
        },
        ["cluster"] = new("redis-cluster", "helm.sh/chart=redis-cluster-1.0.0", "shop-redis-cluster")
        {
            // ioredis also asks the old replicas for the slots.
            Values = ["replicasPerShard=1"],
            IsCluster = true,
            Settings = [("shards", "4"), ("replicasPerShard", "0"), ("placement.faultTolerance", "none")],
        },
        ["redis-ha"] = new("redis-ha", "app=redis-ha", "shop-redis-ha-haproxy")
        {
            HeadlessSource = "shop-redis-ha",
            HasSentinels = true,
        },
        ["valkey"] = new("valkey", "app.kubernetes.io/instance=shop", "shop-valkey")
        {
            Image = Lab.ValkeyImage,
            ClientOptions = "6379",
        },
    };

    public string Image { get; init; } = Lab.OldRedisImage;

    /// <summary>The arguments of <c>--set</c>.</summary>
    public string[] Values { get; init; } = [];

    /// <summary>How the new deployment differs from what <c>inspect</c> proposes.</summary>
    public (string Path, string? Value)[] Settings { get; init; } = [];

    /// <summary>The port and the options in the connection string.</summary>
    public string ClientOptions { get; init; } = $"6379,password={Password}";

    public bool HasSentinels { get; init; }

    public bool IsCluster { get; init; }

    public bool HasPassword => ClientOptions.Contains("password=");

    public bool HasTls => Values.Contains("tls=true");

    /// <summary>The Service that <c>takeover</c> names.</summary>
    public string Source => HeadlessSource ?? Aliases[0];

    /// <summary>The Service of the servers, if the clients' Service leads to proxies.</summary>
    private string? HeadlessSource { get; init; }
}
