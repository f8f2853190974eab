using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Backups;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Servers;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Cli.Status;

/// <summary>Finds masters of any topology whose memory is full, or that have only a part of a restore.</summary>
internal static class ServerFindings
{
    public static async Task<IReadOnlyList<Diagnostic>> FindAsync(
        StackRecords records, CancellationToken cancellationToken)
    {
        var findings = new List<Diagnostic?>();
        foreach (var (location, selector) in records.Groups)
        {
            await using var client = await location.ConnectAsync(cancellationToken);
            var pods = await client.ListAsync<V1Pod>(location.Namespace, selector, cancellationToken);
            var servers = pods.Where(pod => PodDiagnosis.IsServing(pod))
                .Select(PodAgent.From).Where(agent => agent.Container == ServerContainers.Redis);
            var findingsByServer = await Concurrently.SelectAsync(servers, async agent =>
            {
                var reply = await location.CallAsync(client, agent, new AgentCall.Describe(), cancellationToken);
                return Judge(agent.Pod, reply);
            });
            foreach (var serverFindings in findingsByServer)
                findings.AddRange(serverFindings);
        }

        return [.. findings.OfType<Diagnostic>().Distinct()];
    }

    private static IEnumerable<Diagnostic?> Judge(string pod, AgentReply reply)
    {
        if (reply.Server is not { } report)
        {
            yield return CommandLineErrors.ServerNotChecked.At(
                pod, $"The server's memory couldn't be checked: {reply.Message.TrimEnd('.')}.");
            yield break;
        }

        var info = InfoText.Parse(report.Info);
        yield return FullMemory.Check(pod, info);
        if (report.Restore is [_, ..] && info.Text("role") == "master")
            yield return RestorePlanner.Unfinished(pod, report.Restore);
    }
}
