namespace Lab.Tests.Placement;

/// <summary>What must hold while a node is down, and after its return.</summary>
internal static class OutageChecks
{
    /// <summary>Wrong causes, and advice that would empty the last copy of a shard.</summary>
    private static readonly string[] s_misleading =
    [
        "status code '500'", "RI6061", "REDISINFRA_PASSWORD", "permission",
        "isn't a declared master", "RI3204", "CLUSTER RESET",
    ];

    /// <summary>Checks that the output names the node, blames nothing else, and advises no reset.</summary>
    public static CliResult BlamesOnly(this CliResult result, string node)
    {
        foreach (var text in s_misleading)
            Assert.False(result.Output.Contains(text), $"the output has \"{text}\":\n{result.Output}");
        return result.Says(node);
    }

    /// <summary>Waits until a former master is ready, and is a replica with a link to a master.</summary>
    public static Task WaitUntilReplicaAsync(this LiveServers servers, string name)
    {
        var seen = "no pod";
        return Poll.UntilAsync(
            async () =>
            {
                await Task.Delay(TimeSpan.FromSeconds(1));
                var pod = (await servers.PodsAsync()).FirstOrDefault(candidate => candidate.Name == name);
                if (pod is null)
                    return false;

                seen = await servers.AskAsync(pod, "INFO", "replication");
                return pod.IsReady && seen.Contains("master_link_status:up");
            },
            Poll.Healing, () => $"{name} as a ready replica; last seen: {seen}");
    }

    /// <summary>
    /// Causes a fault at a moment of an update that may only last some milliseconds. The provider is suspended
    /// meanwhile, so that the moment can't pass.
    /// </summary>
    public static async Task CauseAtMomentAsync(this CliRun run, Func<Task<bool>> hasCome, Func<Task> cause)
    {
        while (!run.HasExited)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(20));
            if (!await hasCome())
                continue;

            var resume = await run.SuspendAsync("pulumi-resource-redisinfra");
            try
            {
                if (!await hasCome())
                    continue;
                await cause();
                return;
            }
            finally
            {
                await resume();
            }
        }

        Assert.Fail($"the moment for the fault was never seen:\n{run.Text}");
    }

    /// <summary>The different nodes of these pods.</summary>
    public static string[] Nodes(this IEnumerable<NodePod> pods) =>
        [.. pods.Select(pod => pod.Node).Distinct().Order(StringComparer.Ordinal)];
}
