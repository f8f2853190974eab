namespace Kubernetes.Tests.Takeover;

/// <summary>A chart in the folder "charts" with its values, and the names that it has as the release "shop".</summary>
/// <param name="Folder">The folder of the chart.</param>
/// <param name="Servers">The labels of the pods with servers.</param>
/// <param name="Aliases">The Services that clients use. Writers use the first one.</param>
public sealed record Chart(string Folder, string Servers, params string[] Aliases)
{
    internal const string Release = "shop";
    internal const string Password = "tEnLetters";

    internal static Chart Replication { get; } =
        new("redis", "helm.sh/chart=redis-1.0.0", "shop-redis-master", "shop-redis-replicas")
        {
            Secret = ("shop-redis", "redis-password"),
        };

    internal static Chart SingleServer { get; } =
        Replication with { Values = ["replicas=0"], Aliases = ["shop-redis-master"] };

    internal static Chart Application { get; } = Replication with { Folder = "application" };

    internal static Chart Sentinel { get; } = Replication with
    {
        Values = ["sentinel=true"],
        Aliases = ["shop-redis"],
        HasSentinels = true,
        ClientOptions = "26379,serviceName=mymaster",
    };

    internal static Chart Cluster { get; } =
        new("redis-cluster", "helm.sh/chart=redis-cluster-1.0.0", "shop-redis-cluster")
        {
            Secret = ("shop-redis-cluster", "redis-password"),
            IsCluster = true,
        };

    internal static Chart RedisHa { get; } = new("redis-ha", "app=redis-ha", "shop-redis-ha-haproxy")
    {
        Secret = ("shop-redis-ha", "auth"),
        HeadlessSource = "shop-redis-ha",
        HasSentinels = true,
    };

    internal static Chart Valkey { get; } =
        new("valkey", "app.kubernetes.io/instance=shop", "shop-valkey") { Image = Lab.ValkeyImage };

    internal string Image { get; init; } = Lab.OldRedisImage;

    /// <summary>The arguments of <c>--set</c>.</summary>
    internal string[] Values { get; init; } = [];

    /// <summary>Where the password is; null if the servers have none.</summary>
    internal (string Name, string Key)? Secret { get; init; }

    internal bool HasSentinels { get; init; }

    internal bool IsCluster { get; init; }

    /// <summary>The Service that <c>takeOver</c> names.</summary>
    internal string Source => HeadlessSource ?? Aliases[0];

    internal string ConnectionString =>
        $"{Aliases[0]}:{ClientOptions}" + (Secret is null ? "" : $",password={Password}");

    /// <summary>The lines of a stack file with which clients keep their password.</summary>
    internal string Login => Secret is { } secret
        ? $"passwordSecret: {{ name: {secret.Name}, key: {secret.Key} }}"
        : "password: \"\"\nallowWeakPasswords: true";

    /// <summary>The Service of the servers, if the clients' Service leads to proxies.</summary>
    private string? HeadlessSource { get; init; }

    /// <summary>The port and the options in the connection string.</summary>
    private string ClientOptions { get; init; } = "6379";
}
