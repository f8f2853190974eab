using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Info;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>Closes connections of other clients, so that their pending commands aren't executed.</summary>
internal static class RingClients
{
    /// <summary>
    /// The number of times that clients are listed and closed: the server accepts a waiting connection in the next
    /// round of its event loop, and only lists it in the round after that.
    /// </summary>
    private const int Rounds = 3;

    /// <summary>
    /// The last commands that CLIENT LIST may show for a connection that another server's MIGRATE has opened. "NULL"
    /// and "" mean that it has sent no command yet.
    /// </summary>
    private static readonly string[] s_migrateCommands = ["NULL", "", "auth", "select", "restore", "restore-asking"];

    /// <summary>
    /// Closes all clients' connections except this run's own. Their pending commands are discarded.
    /// </summary>
    public static Task EndOthersAsync(
        INodes nodes, Member member, string ownName, CancellationToken cancellationToken) =>
        EndAsync(nodes, member, ownName, _ => true, cancellationToken);

    /// <summary>Closes connections over which servers copied keys for an earlier run.</summary>
    public static Task EndCopiesAsync(
        INodes nodes, Member member, string ownName, CancellationToken cancellationToken) =>
        EndAsync(nodes, member, ownName, client => s_migrateCommands.Contains(client.Text("cmd")), cancellationToken);

    private static async Task EndAsync(INodes nodes, Member member, string ownName, Func<InfoText, bool> shouldClose,
        CancellationToken cancellationToken)
    {
        for (var round = 0; round < Rounds; round++)
        {
            var replies = await nodes.ExecuteAsync(member, [RingCommands.Clients], cancellationToken);
            var kills = replies[0].Text.Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(InfoText.ParseClient)
                .Where(client => !IsOwn(client) && shouldClose(client))
                .Select(client => RingCommands.Kill(client.Text("id"))).ToList();
            // An error means that the connection is already closed, which is fine.
            await nodes.SendAsync(member, [.. kills, RingCommands.Ping], default, cancellationToken);
        }

        bool IsOwn(InfoText client) => client.Text("name") == ownName && nodes.Access.TrustsNameOf(client);
    }
}
