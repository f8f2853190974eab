namespace RedisInfra.Kubernetes;

/// <summary>Recognizes the lab, kind, minikube, k3d and Docker Desktop. Pure.</summary>
public static class LocalCluster
{
    /// <summary>The environment variable with which the stand-ins for Pulumi refuse all other clusters.</summary>
    public const string OnlyVariable = "REDISINFRA_ONLY_LOCAL_CLUSTERS";

    /// <summary>
    /// The name and the address must both fit: a tunnel gives production a local address, and a shared cluster may be
    /// named "lab".
    /// </summary>
    public static bool IsLocal(KubeContext context)
    {
        // minikube has the address of its virtual machine or container.
        if (context.Name == "minikube")
            return true;

        var hasLocalName = context.Name.Split('-') is ["lab"] or ["docker", "desktop"] or ["kind" or "k3d", _, ..];
        return hasLocalName && Uri.TryCreate(context.Server, UriKind.Absolute, out var server) && IsThisMachine(server);
    }

    private static bool IsThisMachine(Uri server) =>
        server.IsLoopback || server.Host is "0.0.0.0" or "host.docker.internal" or "kubernetes.docker.internal";
}
