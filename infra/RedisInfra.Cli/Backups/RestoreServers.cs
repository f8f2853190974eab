using k8s.Models;
using RedisInfra.Cli.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Provider.Backups;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Backups;

/// <summary>The agents of the servers that a restore fills.</summary>
internal sealed class RestoreServers(LiveDeployment deployment, RestoreInputs inputs)
{
    /// <summary>The flushes that agents have noted, and a clause for each agent that hasn't answered.</summary>
    public async Task<(List<PodFlush> Flushes, List<string> Unanswered)> FindFlushesAsync(
        CancellationToken cancellationToken)
    {
        var pods = await ListPodsAsync(cancellationToken);
        var replies = await CallAsync(pods, new AgentCall.CheckHealth(), cancellationToken);
        var flushes =
            from entry in replies
            where entry.Reply.Health?.Flush is not null
            select new PodFlush(entry.Pod, FlushUndo.ShardOf(inputs.Settings, entry.Pod), entry.Reply.Health!.Flush!);
        return ([.. flushes], FailuresIn(replies));
    }

    /// <param name="pods">Null for all servers.</param>
    /// <returns>A clause for each agent that hasn't done it.</returns>
    public async Task<List<string>> TellAsync(
        AgentCall call, IEnumerable<string>? pods, CancellationToken cancellationToken) =>
        FailuresIn(await CallAsync(pods ?? await ListPodsAsync(cancellationToken), call, cancellationToken));

    /// <summary>Passes the kept AOFs from the agents to the Job. They are never stored on this machine.</summary>
    public async Task RelayAsync(
        RestoreChoice choice, Stream job, JobProgress progress, CancellationToken cancellationToken)
    {
        await job.WriteAsync(choice.Token, cancellationToken);
        double total = choice.Flushed.Sum(file => file.Bytes);
        var sent = 0L;
        foreach (var file in choice.Flushed)
        {
            progress.Report($"sending the AOF of {file.Name}, {Amounts.Bytes(file.Bytes)}");
            var pod = await deployment.Client.GetAsync<V1Pod>(null, file.Name, cancellationToken)
                ?? throw new IOException($"the pod {file.Name} doesn't exist");
            var reply = await deployment.Client.CallAsync(
                PodAgent.From(pod), new AgentCall.SendFlushed(file.Bytes),
                agent => StreamCopy.ExactlyAsync(agent, job, file.Bytes, Count, cancellationToken), cancellationToken);
            if (reply.Outcome != AgentOutcome.Done)
                throw new IOException($"{file.Name} doesn't send its AOF: {reply.Message}");
        }

        await job.ReadExactlyAsync(new byte[1], cancellationToken);

        void Count(int bytes) => progress.ReportShare((sent += bytes) / total);
    }

    private static List<string> FailuresIn(IEnumerable<(string Pod, AgentReply Reply)> replies) =>
    [
        .. replies.Where(entry => entry.Reply.Outcome != AgentOutcome.Done)
            .Select(entry => $"{entry.Pod} ({entry.Reply.Message})"),
    ];

    private Task<(string Pod, AgentReply Reply)[]> CallAsync(
        IEnumerable<string> pods, AgentCall call, CancellationToken cancellationToken) =>
        Task.WhenAll(pods.Select(async pod => (pod, await deployment.CallAsync(pod, call, cancellationToken))));

    /// <summary>The declared pods count even if they are missing, because their volumes may have files.</summary>
    private async Task<IEnumerable<string>> ListPodsAsync(CancellationToken cancellationToken)
    {
        var running = await deployment.Client.ListAsync<V1Pod>(inputs.Spec.Pods, cancellationToken);
        var declared = deployment.Declaration.Workloads.SelectMany(workload => workload.PodNames)
            .Intersect(inputs.Settings.Servers.Select(server => server.Host.Split('.')[0]));
        return running.Where(pod => !pod.HasEnded()).Select(pod => pod.Name()).Union(declared);
    }
}
