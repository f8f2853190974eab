namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>Facts about kinds that are known without asking a cluster.</summary>
internal static class KindScope
{
    public static bool IsClusterWide(string apiVersion, string kind) =>
        apiVersion == "v1" && kind is "Namespace" or "PersistentVolume";
}
