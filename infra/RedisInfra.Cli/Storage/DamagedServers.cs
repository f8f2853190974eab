using k8s.Models;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Status;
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
    /// <summary>The damaged servers, and a finding for each other pod that waits or couldn't be checked.</summary>
    public static async Task<(List<DamagedServer> Damaged, List<Diagnostic> Others)> FindAsync(
        StackRecords records, CancellationToken cancellationToken)
    {
        List<DamagedServer> damaged = [];
        List<Diagnostic> others = [];
        foreach (var (location, selector) in records.RedisPods)
        {
            await using var client = await location.ConnectAsync(cancellationToken);
            var pods = await client.ListAsync<V1Pod>(location.Namespace, selector, cancellationToken);
            var agents = pods.Where(pod => !PodDiagnosis.IsServing(pod)).Select(PodAgent.From)
                .Where(agent => agent.Container is ServerContainers.Redis or "").ToList();
            var replies = await Concurrently.SelectAsync(
                agents, agent => location.CallAsync(client, agent, new AgentCall.GetStatus(), cancellationToken));
            foreach (var (agent, reply) in agents.Zip(replies))
            {
                if (reply.Status?.Damage is { } damage)
                    damaged.Add(new DamagedServer(location, agent, damage));
                else if (Finding(location, agent.Pod, reply) is { } finding)
                    others.Add(finding);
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

    private static Diagnostic? Finding(PodLocation location, string pod, AgentReply reply) => reply.Status switch
    {
        null => CommandLineErrors.ServerNotChecked.At(
            $"{location.Namespace}/{pod}",
            $"The pod isn't ready, and its files couldn't be checked: {reply.Message.TrimEnd('.')}."),
        { FailedToLoad: true } => CommandLineErrors.FilesNotLoaded.At(pod),
        _ => null,
    };
}
