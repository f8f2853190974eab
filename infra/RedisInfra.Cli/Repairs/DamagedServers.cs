using RedisInfra.Cli.Status;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Topology;

namespace RedisInfra.Cli.Repairs;

/// <summary>Finds and repairs servers that can't read their files. Their pods run, but aren't ready.</summary>
internal static class DamagedServers
{
    private const string Mark = "/run/redisinfra/damaged";
    private const string Newer = "the files are from a newer Redis, or from Valkey";
    private const string Intact = "They aren't damaged. Set the image back, and run up";
    private const string Script = "/etc/redisinfra/repair.sh";

    /// <summary>The damaged servers, and a finding for each other pod that waits or couldn't be checked.</summary>
    public static async Task<(List<DamagedServer> Damaged, List<Diagnostic> Others)> FindAsync(
        StackRecords records, CancellationToken cancellationToken)
    {
        var (damaged, others) = (new List<DamagedServer>(), new List<Diagnostic>());
        foreach (var (place, selector) in records.Groups)
        {
            await using var client = await place.ConnectAsync(cancellationToken);
            var pods = await client.ListAsync(
                "v1", "Pod", place.Namespace, new KubeSelector(Labels: selector), cancellationToken);
            foreach (var pod in pods.Items.Where(pod => !PodDiagnosis.IsServing(pod)))
            {
                var name = PodFacts.Name(pod);
                try
                {
                    var damage = await ReadAsync(client, place, name, PodFacts.Server(pod), cancellationToken);
                    if (damage == Newer)
                        others.Add(new("RI6067", name, Newer, "this server can't read them", Intact));
                    else if (damage is not null)
                        damaged.Add(new DamagedServer(place, name, damage));
                }
                catch (Exception exception) when (exception is KubeException or IOException)
                {
                    others.Add(new Diagnostic(
                        "RI6061", $"{place.Namespace}/{name}", "it isn't ready, so its files should be checked",
                        $"that wasn't possible: {exception.Message.TrimEnd('.')}",
                        "Make sure that the pod runs and that you may run commands in it, then try again"));
                }
            }
        }

        return (damaged, others);
    }

    /// <summary>Repairs the files of a server after they were copied.</summary>
    /// <returns>Whether it is repaired, and what the script reports.</returns>
    public static async Task<(bool Ok, string Said)> RepairAsync(
        DamagedServer server, CancellationToken cancellationToken)
    {
        await using var client = await server.Place.ConnectAsync(cancellationToken);
        var answer = await client.ExecAsync(
            server.Pod, ServerContainers.Redis, ["sh", Script], null, server.Place.Namespace, cancellationToken);
        return (answer.ExitCode == 0, $"{answer.Output}{answer.Error}".Trim());
    }

    /// <summary>Null if the server isn't damaged, or isn't a Redis server.</summary>
    /// <exception cref="IOException">The pod can't tell.</exception>
    private static async Task<string?> ReadAsync(
        KubeClient client, PodPlace place, string pod, string container, CancellationToken cancellationToken)
    {
        if (container != ServerContainers.Redis)
            return container == "" ? throw new IOException(ServerContainers.Missing) : null;
        var answer = await client.ExecAsync(pod, container, ["cat", Mark], null, place.Namespace, cancellationToken);
        return answer.ExitCode switch
        {
            0 => answer.Output.Trim() is { Length: > 0 } damage ? damage : null,
            1 => null, // There is no such file.
            _ => throw new IOException($"cat ended with {answer.ExitCode}: {answer.Error.Trim()}"),
        };
    }
}
