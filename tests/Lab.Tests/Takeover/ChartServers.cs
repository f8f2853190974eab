using System.Text.Json.Nodes;
using RedisInfra.Admin.Takeover;
using RedisInfra.Redis.Resp;

namespace Lab.Tests.Takeover;

/// <summary>The pods, servers and Sentinels of an installed chart.</summary>
internal sealed class ChartServers(CliProject project, Chart chart, ServerAccess access)
{
    private const int SentinelPort = 26379;
    private const int ServerPort = 6379;

    private static readonly string[] s_serverSettings =
        ["min-replicas-to-write", "min-replicas-max-lag", "bind", "save", "appendonly"];

    private static readonly string[] s_sentinelSettings =
        ["quorum", "down-after-milliseconds", "failover-timeout", "parallel-syncs"];

    /// <summary>Sends a command on a new connection. Returns the strings of the reply, or the error.</summary>
    public async Task<string> AskAsync(string address, string command, int port = ServerPort)
    {
        try
        {
            return Flatten(await ExecuteAsync(address, port, command));
        }
        catch (Exception failure) when (failure is RedisConnectionException or RedisErrorException)
        {
            return failure.Message;
        }
    }

    /// <summary>Waits until all servers and Sentinels know each other, and the Service takes writes.</summary>
    public async Task WorkAsync()
    {
        string? problem = null;
        await Poll.UntilAsync(async () => (problem = await FindProblemAsync()) is null, Poll.Healing, () => problem!);
    }

    /// <summary>Checks that no server takes a write, and that Kubernetes runs no container of their pods.</summary>
    public async Task AreStoppedAsync()
    {
        foreach (var pod in await project.PodsAsync(chart.Servers))
            Assert.NotEqual("OK", await AskAsync(pod.Address, "SET probe old"));

        await Poll.UntilAsync(
            async () => (await project.ListAsync("Pod", chart.Servers)).All(IsStopped), Poll.Healing,
            () => "old pods that are stopped, or that can't be scheduled");
    }

    /// <summary>Restarts all containers, and waits until the servers work again.</summary>
    public async Task RestartAsync()
    {
        var before = await ContainersAsync();
        await Task.WhenAll(before.Select(container => Lab.TryKubectlAsync(
            "-n", project.Namespace, "exec", container.Pod, "-c", container.Name, "--", "sh", "-c", "kill 1")));
        await Poll.UntilAsync(
            async () => !(await ContainersAsync()).Intersect(before).Any(), Poll.Healing,
            () => "a restart of each old container");
        await WorkAsync();
    }

    /// <summary>What a switch may change: the settings of servers and Sentinels, the Services and workloads.</summary>
    public async Task<List<string>> SettingsAsync()
    {
        List<string> settings = [];
        foreach (var pod in await project.PodsAsync(chart.Servers))
        {
            foreach (var name in s_serverSettings)
                settings.Add(Flatten(await ExecuteAsync(pod.Address, ServerPort, $"CONFIG GET {name}")));
            if (!chart.HasSentinels)
                continue;

            var master = await ExecuteAsync(pod.Address, SentinelPort, "SENTINEL MASTER mymaster");
            settings.AddRange(
                from pair in master.Items.Chunk(2)
                where s_sentinelSettings.Contains(pair[0].Text)
                select $"{pair[0].Text} {pair[1].Text}");
        }

        var objects = JsonNode.Parse(await project.KubectlAsync(
            "get", "services,statefulsets,deployments", "-l", "app.kubernetes.io/managed-by=Helm", "-o", "json"))!;
        settings.AddRange(objects["items"]!.AsArray().SelectMany(item => $"{item!["spec"]}".Split('\n')));
        return settings;
    }

    private static string Flatten(RespValue reply) =>
        reply.Items.Count > 0 ? string.Join(' ', reply.Items.Select(Flatten)) : reply.Text;

    private static JsonArray StatusesOf(JsonObject pod) => pod["status"]!["containerStatuses"]?.AsArray() ?? [];

    private static bool IsStopped(JsonObject pod)
    {
        var isGated = pod["spec"]!["schedulingGates"] is not null;
        var cannotStart = pod["spec"]!["containers"]!.AsArray()
            .All(container => $"{container!["image"]}".EndsWith("#stopped-by-redisinfra", StringComparison.Ordinal));
        var isRunning = StatusesOf(pod).Any(status => status!["state"]!["running"] is not null);
        return (isGated || cannotStart) && !isRunning;
    }

    private async Task<string?> FindProblemAsync()
    {
        var pods = await project.NodePodsAsync(chart.Servers);
        if (pods.FirstOrDefault(pod => !pod.IsReady) is { } unready)
            return $"a ready pod {unready.Name}";

        var others = pods.Count - 1;
        foreach (var pod in pods)
        {
            var replication = await AskAsync(pod.Address, "INFO replication");
            var isWholeMaster = replication.Contains("role:master")
                && (chart.IsCluster || replication.Contains($"connected_slaves:{others}"));
            if (!isWholeMaster && !replication.Contains("master_link_status:up"))
                return $"replication at {pod.Name}, which says: {replication}";
            if (chart.IsCluster && !(await AskAsync(pod.Address, "CLUSTER INFO")).Contains("cluster_state:ok"))
                return $"a working cluster at {pod.Name}";
            if (!chart.HasSentinels)
                continue;

            var master = await AskAsync(pod.Address, "SENTINEL MASTER mymaster", SentinelPort);
            var knowsAll = master.Contains($"num-slaves {others} num-other-sentinels {others} ");
            if (!knowsAll || !master.Contains("flags master "))
                return $"a Sentinel in {pod.Name} that knows all others, but it says: {master}";
        }

        // A Service with several pods leads to the master of this key after a few tries.
        var reply = await AskAsync(await project.AddressAsync(chart.Aliases[0]), "SET probe old");
        return reply == "OK" ? null : $"a write through {chart.Aliases[0]}, which says: {reply}";
    }

    private async Task<List<(string Pod, string Name, int Restarts)>> ContainersAsync() =>
    [
        .. from pod in await project.ListAsync("Pod", chart.Servers)
           from status in StatusesOf(pod)
           select ((string)pod["metadata"]!["name"]!, (string)status!["name"]!, (int)status["restartCount"]!),
    ];

    private async Task<RespValue> ExecuteAsync(string address, int port, string command)
    {
        await using var server = await access.ConnectAsync(new(address, port), default);
        return await server.ExecuteAsync(default, command.Split(' '));
    }
}
