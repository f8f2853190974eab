using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Cli.Status;

/// <summary>Asks Kubernetes for a single server's pod, and the server for its state.</summary>
internal static class ServerStatusReader
{
    public static async Task<ServerStatus> ReadAsync(ServerRecord record, CancellationToken cancellationToken)
    {
        var place = record.Pods;
        await using var client = await place.ConnectAsync(cancellationToken);
        var (all, ready) = await ServerAnswers.PodsAsync(
            client, place.Namespace, record.Selector, cancellationToken);
        if ((ready.Count > 0 ? ready : all).FirstOrDefault() is not { } pod)
            return new ServerStatus(record.Name, false, record.Endpoint, 0, null, null, "", "it has no pod");
        await using var nodes = new ClusterConnections(
            await new PodConnector(client, place.Namespace).WithTlsAsync(place.CaSecret, cancellationToken),
            new ClusterAccess { User = ServerRecord.User, Password = record.Password });
        var answers = await ServerAnswers.AskAsync(
            nodes, new Member(pod, 0, 0, record.Host, ServerRecord.Port), cancellationToken);
        return BuildStatus(record, ready.Count, answers);
    }

    /// <summary>The status from the answers.</summary>
    public static ServerStatus BuildStatus(ServerRecord record, int podsReady, ServerAnswers answers)
    {
        var state = answers.Silence.Length > 0 ? answers.Silence
            : podsReady == 0 ? "its pod isn't ready"
            : answers.Persistence.Ok ? "ok" : answers.Persistence.Text;
        return new ServerStatus(
            record.Name, state == "ok", record.Endpoint, podsReady, answers.Info?.KeyCount,
            answers.Info?.Number("used_memory"), answers.Persistence.Text, state);
    }
}
