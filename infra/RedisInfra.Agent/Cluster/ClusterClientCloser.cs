using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Cluster;

/// <summary>
/// Closes the connections that would fail after a change of roles, because libraries recover from a closed connection.
/// All other clients of a cluster are redirected. A failure here never holds the change of roles up.
/// </summary>
internal sealed class ClusterClientCloser(Pod pod, LocalServer server)
{
    /// <summary>Keeps the closed clients from blocking again before the replica is promoted.</summary>
    private const string PauseMs = "750";

    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(2);

    public Task BeforeDemotionAsync() => Requests.TryAsync(pod.Time, s_timeout, async deadline =>
    {
        // Valkey redirects blocked clients, too.
        var info = await server.InfoAsync("server", "clients");
        if (ServerVersion.Of(info).IsValkey || info.Number("blocked_clients") == 0)
            return null;

        await server.SendAsync("CLIENT", "PAUSE", PauseMs, "WRITE");
        return await CloseAsync(ClusterClients.WaitsForElement, deadline);
    });

    public Task AfterPromotionAsync() =>
        Requests.TryAsync(pod.Time, s_timeout, deadline => CloseAsync(ClusterClients.RemembersRole, deadline));

    private async Task<RespValue[]?> CloseAsync(Func<InfoText, bool> matches, CancellationToken cancellationToken)
    {
        var clients = server.ListClientsAsync(cancellationToken).Select(InfoText.ParseClient).Where(matches);
        var ids = await clients.Select(client => client.Number("id")).ToListAsync(cancellationToken);
        return await server.CloseClientsAsync(ids);
    }
}
