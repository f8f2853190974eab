using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Pods;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Cli.Status;

/// <summary>Asks Kubernetes for a single server's pod, and the server for its state.</summary>
internal static class ServerStatusReader
{
    public static async Task<ServerStatus> ReadAsync(DeployedServer record, CancellationToken cancellationToken)
    {
        var location = record.Pods;
        await using var client = await location.ConnectAsync(cancellationToken);
        var (pods, ready) = await ServerAnswers.PodsAsync(
            client, location.Namespace, record.Selector, cancellationToken);
        if ((ready.Count > 0 ? ready : pods).FirstOrDefault() is not { } pod)
            return new ServerStatus(record.Name, false, record.Endpoint, 0, null, null, "", "it has no pod");
        await using var nodes = new ClusterConnections(
            await new PodConnector(client, location.Namespace).WithTlsAsync(location.CaSecret, cancellationToken),
            new ClusterAccess { User = PodLayout.AdminUser, Password = record.Password });
        var answers = await ServerAnswers.QueryAsync(
            nodes, new Member(pod, 0, 0, record.Host, PodLayout.ServerPort), cancellationToken);
        return BuildStatus(record, ready.Count, answers);
    }

    /// <summary>The status from the answers.</summary>
    public static ServerStatus BuildStatus(DeployedServer record, int podsReady, ServerAnswers answers)
    {
        var state = StateOf(podsReady, answers);
        return new ServerStatus(
            record.Name, state == "ok", record.Endpoint, podsReady, answers.Info?.KeyCount,
            answers.Info?.Number("used_memory"), answers.Persistence.Text, state);
    }

    private static string StateOf(int podsReady, ServerAnswers answers)
    {
        if (answers.Failure.Length > 0)
            return answers.Failure;
        if (podsReady == 0)
            return "its pod isn't ready";
        return answers.Persistence.Ok ? "ok" : answers.Persistence.Text;
    }
}
