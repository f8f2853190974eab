namespace Lab.Tests.Upgrades;

internal static class AgentRestarts
{
    public const string InStatefulSet = "statefulset.kubernetes.io/pod-name";

    /// <summary>Waits for an update, and fails if an agent crashes meanwhile.</summary>
    public static async Task NoneDuringAsync(CliProject project, Task update)
    {
        // The pods are watched all the time, because a replaced pod takes its count of restarts with it.
        var crashed = new HashSet<string>();
        while (!update.IsCompleted)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(500));
            crashed.UnionWith(
                from pod in await project.ListAsync("Pod", InStatefulSet)
                from container in pod["status"]!["initContainerStatuses"]?.AsArray() ?? []
                where (int)container!["restartCount"]! > 0
                select (string)pod["metadata"]!["name"]!);
        }

        Assert.Empty(crashed);
        await update;
    }
}
