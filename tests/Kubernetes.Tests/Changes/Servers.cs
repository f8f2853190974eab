namespace Kubernetes.Tests.Changes;

/// <summary>The servers and the data that the tests of changes use.</summary>
internal static class Servers
{
    public const string NoPersistence = "persistence: { appendOnly: off, snapshots: false }";

    /// <summary>The lines of a single server on a PVC.</summary>
    public static string Standalone(string memory, string more = "") => $$"""
        topology: standalone
        storage: { claims: { size: 200Mi } }
        resources: { cpu: 10m, memory: {{memory}} }
        {{more}}
        """;

    /// <summary>Writes keys of 100 kB into one slot.</summary>
    public static Task FillAsync(this CliProject project, string pod, int keys) => project.RedisAsync(
        pod, $$"""-c EVAL "for i = 1, {{keys}} do redis.call('SET', '{a}' .. i, string.rep('x', 100000)) end" 1 {a}""");
}
