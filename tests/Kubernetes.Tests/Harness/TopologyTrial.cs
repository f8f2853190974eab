namespace Kubernetes.Tests.Harness;

/// <summary>Lines of the stack file for a small deployment of any Redis topology.</summary>
internal static class TopologyTrial
{
    public const string Name = CliProject.Deployment;
    public const string Small = "resources: { cpu: 20m, memory: 128Mi }";
    public const string Claims = "storage: { claims: { size: 100Mi } }";

    /// <summary>The lines of a small deployment.</summary>
    public static string LinesOf(string topology) => $"topology: {topology}\n"
        + (topology == "twemproxy" ? $"pools: {{ a: {{ shards: 2, {Small}, {Claims} }} }}" : $"{Small}\n{Claims}");

    /// <summary>The key of its connection string.</summary>
    public static string ConnectionOf(string topology) => topology == "twemproxy" ? $"{Name}/a" : Name;

    /// <summary>Its first pod with data.</summary>
    public static string PodOf(string topology) =>
        topology switch { "cluster" => $"{Name}-0-0", "twemproxy" => $"{Name}-a-0", _ => $"{Name}-0" };

    /// <summary>Deletes a pod, and waits until the deployment is healthy again.</summary>
    public static async Task ReplaceAsync(CliProject project, string pod)
    {
        await project.DeletePodsAsync(pod);
        await Poll.UntilAsync(
            async () => (await project.PodsAsync()).Any(live => live.Name == pod && live.Ready), Poll.Healing,
            () => $"a new pod {pod}");
        var status = new CliResult(1, "");
        await Poll.UntilAsync(
            async () => (status = await project.RunAsync("status")).Exit == 0, Poll.Healing, () => status.Output);
    }
}
