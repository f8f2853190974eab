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
        if (info.Number("blocked_clients") == 0 || ServerVersion.Parse(ServerVersion.TextOf(info)).IsValkey)
            return null;

        await server.SendAsync("CLIENT", "PAUSE", PauseMs, "WRITE");
        return await CloseAsync(client => client.WaitsForElement, deadline);
    });

    public Task AfterPromotionAsync() =>
        Requests.TryAsync(pod.Time, s_timeout, deadline => CloseAsync(client => client.RemembersRole, deadline));

    private async Task<RespValue[]?> CloseAsync(Func<ClusterClient, bool> matches, CancellationToken cancellationToken)
    {
        var ids = await server.ListClientsAsync(
            line => new ClusterClient(line) is var client && matches(client) ? client.Id : null, cancellationToken);
        return await server.SendManyAsync([.. ids.Select(id => RespCommand.Create("CLIENT", "KILL", "ID", id))]);
    }
}
