using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Harness;

/// <summary>
/// Masters as pods are seen from outside of Kubernetes: their names don't resolve, nobody listens at the addresses that
/// they announce, and a tunnel to a member is asked for by its name.
/// </summary>
internal sealed class PodLikeServers : IMemberConnector, IAsyncDisposable
{
    private readonly RedisServers _servers;

    private PodLikeServers(RedisServers servers, ClusterAccess access)
    {
        _servers = servers;
        Desired = DesiredCluster.Create("cache", servers.Members.Select(
            member => member with { Host = $"{member.Name}.cache.invalid", Port = 6379 }), nodeTimeoutMs: 15000);
        Connections = new ClusterConnections(this, access);
    }

    public DesiredCluster Desired { get; }

    public ClusterConnections Connections { get; }

    public bool CanReachAnnounced => false;

    /// <summary>How long it takes to open a tunnel.</summary>
    public TimeSpan TunnelDelay { get; set; }

    /// <summary>Three servers that don't know each other yet.</summary>
    public static async Task<PodLikeServers> StartAsync(CancellationToken cancellationToken)
    {
        var servers = await RedisServers.StartAsync(3, 0, "--cluster-preferred-endpoint-type", "hostname");
        return await AnnounceAsync(new PodLikeServers(servers, new ClusterAccess()), cancellationToken);
    }

    /// <summary>With certificates for their names, and an ACL user.</summary>
    public static async Task<PodLikeServers> StartWithTlsAsync(CancellationToken cancellationToken)
    {
        var servers = await RedisServers.StartWithTlsAsync(3, 0, "*.cache.invalid",
            "--user", "ops", "on", ">ops-password", "~*", "&*", "+@all");
        var tls = new TlsSettings { CaCertificate = servers.CaCertificate };
        var access = new ClusterAccess { User = "ops", Password = "ops-password", Tls = tls };
        return await AnnounceAsync(new PodLikeServers(servers, access), cancellationToken);
    }

    public RedisServer Of(Member member) => _servers.Of(Real(member));

    /// <summary>From now on the members announce these ports, in their order.</summary>
    public Task AnnounceAsync(IReadOnlyList<int> ports, CancellationToken cancellationToken)
    {
        var setting = Connections.Access.Tls is null ? "cluster-announce-port" : "cluster-announce-tls-port";
        return Task.WhenAll(Desired.Members.Zip(ports, (member, port) => Connections.ExecuteAsync(member,
            [
                RespCommand.Create("CONFIG", "SET", "cluster-announce-hostname", member.Host),
                RespCommand.Create("CONFIG", "SET", setting, $"{port}"),
                RespCommand.Create("CONFIG", "SET", "cluster-node-timeout", "1000"),
                // the others hear of it twice as often
            ], cancellationToken)));
    }

    public async ValueTask<Stream> ConnectAsync(Member member, CancellationToken cancellationToken)
    {
        await Task.Delay(TunnelDelay, cancellationToken);
        return await new DirectConnector().ConnectAsync(Real(member), cancellationToken);
    }

    public ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken) => new("127.0.0.1");

    public async ValueTask DisposeAsync()
    {
        await Connections.DisposeAsync();
        await _servers.DisposeAsync();
    }

    private static async Task<PodLikeServers> AnnounceAsync(PodLikeServers pods, CancellationToken cancellationToken)
    {
        await pods.AnnounceAsync([FreePorts.Next(), FreePorts.Next(), FreePorts.Next()], cancellationToken);
        return pods;
    }

    private Member Real(Member member) => _servers.Members.Single(own => own.Name == member.Name);
}
