namespace Lab.Tests.Harness;

/// <summary>Lines of the stack file for a small deployment.</summary>
internal static class SmallDeployment
{
    public const string Small = "resources: { cpu: 20m, memory: 128Mi }";
    public const string Claims = "storage: { claims: { size: 100Mi } }";

    /// <summary>The lines of a single server, a Sentinel set or a Redis Cluster.</summary>
    public static string LinesOf(string topology) => $"topology: {topology}\n{Small}\n{Claims}";
}
