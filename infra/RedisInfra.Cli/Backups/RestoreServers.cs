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
using RedisInfra.Redis.Info;

namespace RedisInfra.Cli.Backups;

/// <summary>The agents of the servers that a restore fills.</summary>
internal sealed class RestoreServers(LiveDeployment deployment, RestoreInputs inputs)
{
    /// <summary>Asks all members. A declared shard without a pod gets a member that hasn't answered.</summary>
    public async Task<List<MemberFlushes>> FindFlushesAsync(CancellationToken cancellationToken)
    {
        var replies = await CallAsync(new AgentCall.CheckHealth(), cancellationToken);
        var members = replies.Select(entry => ToMember(entry.Pod, entry.Reply)).ToList();
        var absent = inputs.Settings.ShardNames()
            .Select((name, shard) => new MemberFlushes(name, shard, Flushes: null) { Why = "it has no pod" });
        return [.. members, .. absent.ExceptBy(members.Select(member => member.Shard), member => member.Shard)];
    }

    /// <summary>Sends a call to all servers.</summary>
    /// <returns>A clause for each agent that hasn't done it.</returns>
    public async Task<List<string>> TellAsync(AgentCall call, CancellationToken cancellationToken) =>
    [
        .. from entry in await CallAsync(call, cancellationToken)
           where entry.Reply.Outcome != AgentOutcome.Done
           select $"{entry.Pod} ({entry.Reply.Message})",
    ];

    /// <summary>An agent that doesn't answer keeps its files until they expire, which does no harm.</summary>
    public Task ForgetAsync(IEnumerable<UndoneFlush> undone, CancellationToken cancellationToken) =>
        Task.WhenAll(undone.Select(flush => deployment.CallAsync(
            flush.Pod, new AgentCall.ForgetFlush(flush.Id) { Databases = flush.Databases }, cancellationToken)));

    /// <summary>Passes the kept AOFs from the agents to the Job. They are never stored on this machine.</summary>
    public async Task RelayAsync(
        RestoreChoice choice, Stream job, JobProgress progress, CancellationToken cancellationToken)
    {
        await job.WriteAsync(choice.Token, cancellationToken);
        double total = choice.Flushed.Sum(file => file.Bytes);
        var sent = 0L;
        foreach (var file in choice.Flushed)
        {
            var (name, flushId) = (file.Name.Split('/')[0], file.Name.Split('/')[1]);
            progress.Report($"sending the AOF of {name}, {Amounts.Bytes(file.Bytes)}");
            var pod = await deployment.Client.GetAsync<V1Pod>(null, name, cancellationToken)
                ?? throw new IOException($"the pod {name} doesn't exist");
            var reply = await deployment.Client.CallAsync(
                PodAgent.From(pod), new AgentCall.SendFlushed(flushId),
                agent => StreamCopy.ExactlyAsync(agent, job, file.Bytes, Count, cancellationToken), cancellationToken);
            if (reply.Outcome != AgentOutcome.Done)
                throw new IOException($"{name} doesn't send its AOF: {reply.Message}");
        }

        await job.ReadExactlyAsync(new byte[1], cancellationToken);

        void Count(int bytes) => progress.ReportShare((sent += bytes) / total);
    }

    private MemberFlushes ToMember(string pod, AgentReply reply) =>
        new(pod, FlushUndo.ShardOf(inputs.Settings, pod), reply.Flushes)
        {
            Why = reply.Outcome == AgentOutcome.Done ? "its agent hasn't read its volume yet" : reply.Message,
            IsReplica = InfoText.Parse(reply.Health?.Info ?? "").Text("role") == "slave",
        };

    private async Task<(string Pod, AgentReply Reply)[]> CallAsync(AgentCall call, CancellationToken cancellationToken)
    {
        var pods = await ListPodsAsync(cancellationToken);
        return await Task.WhenAll(
            pods.Select(async pod => (pod, await deployment.CallAsync(pod, call, cancellationToken))));
    }

    /// <summary>The declared pods count even if they are missing, because their volumes may have files.</summary>
    private async Task<IEnumerable<string>> ListPodsAsync(CancellationToken cancellationToken)
    {
        var running = await deployment.Client.ListAsync<V1Pod>(inputs.Spec.Pods, cancellationToken);
        var declared = deployment.Declaration.Workloads.SelectMany(workload => workload.PodNames)
            .Intersect(inputs.Settings.Servers.Select(server => server.Host.Split('.')[0]));
        return running.Where(pod => !pod.HasEnded()).Select(pod => pod.Name()).Union(declared);
    }
}
