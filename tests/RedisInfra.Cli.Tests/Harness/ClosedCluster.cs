namespace RedisInfra.Cli.Tests.Harness;

/// <summary>A kubeconfig whose Kubernetes cluster doesn't answer.</summary>
internal static class ClosedCluster
{
    public const string Kubeconfig = """
        { "apiVersion": "v1", "kind": "Config", "current-context": "closed",
          "clusters": [{ "name": "closed", "cluster": { "server": "http://127.0.0.1:1" } }],
          "contexts": [{ "name": "closed", "context": { "cluster": "closed", "user": "nobody" } }],
          "users": [{ "name": "nobody", "user": {} }] }
        """;
}
