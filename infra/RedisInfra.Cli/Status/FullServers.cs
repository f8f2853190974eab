using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Changes;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Observation;
using RedisInfra.Model.Topology;

namespace RedisInfra.Cli.Status;

/// <summary>Finds masters of any topology whose memory is full, so that they refuse writes, or soon will.</summary>
internal static class FullServers
{
    private const int AtOnce = 16;
    private static readonly string[] s_ask = ServerContainers.Ask("INFO");

    public static async Task<IReadOnlyList<Diagnostic>> FindAsync(
        StackRecords records, CancellationToken cancellationToken)
    {
        var found = new List<Diagnostic?>();
        foreach (var (place, selector) in records.Groups)
        {
            await using var client = await place.ConnectAsync(cancellationToken);
            var pods = await client.ListAsync(
                "v1", "Pod", place.Namespace, new KubeSelector(Labels: selector), cancellationToken);
            var servers = pods.Items.Where(pod => PodDiagnosis.IsServing(pod))
                .Where(pod => PodFacts.Server(pod) == ServerContainers.Redis).Select(PodFacts.Name);
            foreach (var some in servers.Chunk(AtOnce))
                found.AddRange(await Task.WhenAll(some.Select(pod => AskAsync(client, pod, cancellationToken))));
        }

        return [.. found.OfType<Diagnostic>().Distinct()];
    }

    private static async Task<Diagnostic?> AskAsync(KubeClient client, string pod, CancellationToken cancellationToken)
    {
        string said;
        try
        {
            var answer = await client.ExecAsync(pod, ServerContainers.Redis, s_ask, null, null, cancellationToken);
            said = answer.Output + answer.Error;
        }
        catch (Exception exception) when (exception is KubeException or IOException)
        {
            said = exception.Message;
        }

        var info = InfoText.Parse(said);
        return info.Text("role") != "" ? FullMemory.Of(pod, info) : new Diagnostic(
            "RI6066", pod, "its memory should be checked",
            $"that wasn't possible: {said.Trim().Split('\n')[0].TrimEnd('.')}",
            "Make sure that the server answers and that you may run commands in its pod, then try again");
    }
}
