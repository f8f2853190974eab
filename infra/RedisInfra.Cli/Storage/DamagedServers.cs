using k8s.Models;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Status;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Pods;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Storage;

/// <summary>Finds and repairs servers that can't read their files. Their pods run, but aren't ready.</summary>
internal static class DamagedServers
{
    /// <summary>
    /// The damaged servers, an error for each other pod that waits or couldn't be checked, and a warning for each
    /// ZooKeeper server that has set files aside.
    /// </summary>
    public static async Task<(List<DamagedServer> Damaged, List<Diagnostic> Others)> FindAsync(
        StackRecords records, CancellationToken cancellationToken)
    {
        List<DamagedServer> damaged = [];
        List<Diagnostic> others = [];
        foreach (var (location, selector) in records.ServerPods)
        {
            await using var client = await location.ConnectAsync(cancellationToken);
            var pods = await client.ListAsync<V1Pod>(location.Namespace, selector, cancellationToken);
            var agents = pods.Where(HasToBeAsked).Select(PodAgent.From).ToList();
            var replies = await Concurrently.SelectAsync(
                agents, agent => location.CallAsync(client, agent, QuestionFor(agent), cancellationToken));
            foreach (var (agent, reply) in agents.Zip(replies))
            {
                if (reply.Status is { Damage: { } damage } status)
                    damaged.Add(new DamagedServer(location, agent, damage, status.ReadableZxid));
                else if (Finding(location, agent.Pod, reply) is { } finding)
                    others.Add(finding);
                if (reply.Health?.FoldersSetAside is { } folders)
                {
                    var text = $"The server has set files aside in {folders}.";
                    others.Add(ZookeeperErrors.FilesSetAside.At(agent.Pod, text));
                }
            }
        }

        return (damaged, others);
    }

    /// <summary>Repairs the files of a server after they were copied, or sets them aside.</summary>
    public static async Task<AgentReply> RepairAsync(
        DamagedServer server, bool discard, CancellationToken cancellationToken)
    {
        await using var client = await server.Location.ConnectAsync(cancellationToken);
        return await server.Location.CallAsync(client, server.Agent, new AgentCall.Repair(discard), cancellationToken);
    }

    /// <summary>A ZooKeeper server that serves may have set damaged files aside.</summary>
    private static bool HasToBeAsked(V1Pod pod) => PodAgent.From(pod).Container switch
    {
        ServerContainers.Zookeeper => true,
        ServerContainers.Redis or "" => !PodDiagnosis.IsServing(pod),
        _ => false,
    };

    private static AgentCall QuestionFor(PodAgent agent) =>
        agent.Container == ServerContainers.Zookeeper ? new AgentCall.CheckHealth() : new AgentCall.GetStatus();

    private static Diagnostic? Finding(PodLocation location, string pod, AgentReply reply)
    {
        var obstacle = reply.Status is null
            ? reply.WhyIncomplete
            : reply.Status.CheckObstacle ?? reply.Health?.DiskError;
        if (obstacle is not null)
        {
            return CommandLineErrors.ServerNotChecked.At(
                $"{location.Namespace}/{pod}", $"Its files couldn't be checked: {obstacle.TrimEnd('.')}.");
        }

        return reply.Status is { FailedToLoad: true } ? CommandLineErrors.FilesNotLoaded.At(pod) : null;
    }
}

/// <summary>A server that can't read its files.</summary>
/// <param name="Damage">What is damaged, and how much of it.</param>
/// <param name="ReadableZxid">The last transaction that a ZooKeeper server can read; null for Redis.</param>
internal sealed record DamagedServer(PodLocation Location, PodAgent Agent, string Damage, long? ReadableZxid)
{
    public string Pod => Agent.Pod;

    public string Id => $"{Location.Namespace}/{Pod}";

    public override string ToString() => $"{Id}: {Damage}";
}
