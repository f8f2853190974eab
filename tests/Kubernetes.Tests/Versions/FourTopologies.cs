using static Kubernetes.Tests.Harness.SmallDeployment;

namespace Kubernetes.Tests.Versions;

/// <summary>A stack with a small deployment of each Redis topology. Each is named after its topology.</summary>
internal static class FourTopologies
{
    public static readonly string[] Names = ["standalone", "sentinel", "cluster", "twemproxy"];

    /// <summary>The keys of their connection strings.</summary>
    public static readonly string[] Connections = ["standalone", "sentinel", "cluster", "twemproxy/a"];

    /// <summary>A deployment's first pod with data.</summary>
    public static string FirstPod(string name) => name switch
    {
        "cluster" => "cluster-0-0",
        "twemproxy" => "twemproxy-a-0",
        _ => $"{name}-0",
    };

    /// <summary>The lines of the stack file.</summary>
    /// <param name="settings">For the name of a deployment, the lines that the deployment has in addition.</param>
    /// <param name="isGrown">Whether each deployment has another shard, another replica or more memory.</param>
    public static string Stack(Func<string, string> settings, bool isGrown = false)
    {
        return $$"""
            standalone:
              topology: standalone
              resources: { cpu: 20m, memory: {{(isGrown ? 160 : 128)}}Mi }
              {{Claims}}
              {{Indented("standalone")}}
            sentinel:
              topology: sentinel
              replicasPerShard: {{(isGrown ? 3 : 2)}}
              {{Small}}
              {{Claims}}
              {{Indented("sentinel")}}
            cluster:
              topology: cluster
              shards: {{(isGrown ? 4 : 3)}}
              {{Small}}
              {{Claims}}
              {{Indented("cluster")}}
            twemproxy:
              topology: twemproxy
              proxy: { {{Small}} }
              pools: { a: { shards: {{(isGrown ? 3 : 2)}}, {{Small}}, {{Claims}} } }
              {{Indented("twemproxy")}}
            """;

        string Indented(string name) => settings(name).Replace("\n", "\n  ");
    }
}
