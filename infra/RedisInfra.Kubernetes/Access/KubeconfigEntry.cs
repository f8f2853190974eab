using System.Text.Json.Nodes;
using k8s;

namespace RedisInfra.Kubernetes;

/// <summary>A context of the kubeconfig with its cluster and its user, as they are written there.</summary>
internal sealed record KubeconfigEntry(KubeContext Context, JsonObject Cluster, JsonObject User)
{
    /// <exception cref="RedisInfra.Redis.Diagnostics.DiagnosticException">RI4002 or RI4003.</exception>
    public static async Task<KubeconfigEntry> FindAsync(KubeTarget target, CancellationToken cancellationToken)
    {
        var files = await KubeconfigFiles.ReadAsync(target.Kubeconfig, cancellationToken);
        if (files.Count == 0)
            return InPod(target);

        var known = files.SelectMany(file => file.Items("contexts")).Select(item => item.Text("name") ?? "")
            .Distinct();
        var name = target.Context.OrNull()
            ?? files.Select(file => file.Text("current-context")).FirstOrDefault(current => current is not null)
            ?? throw KubeErrors.NoContext(target.Kubeconfig, [.. known]);
        var context = Find("contexts", name)?.Map("context")
            ?? throw KubeErrors.UnknownContext(name, [.. known]);
        var cluster = Find("clusters", context.Text("cluster"))?.Map("cluster");
        var server = cluster?.Text("server") ?? throw KubeErrors.NoServer(name, context.Text("cluster") ?? "");
        var @namespace = target.Namespace.OrNull() ?? context.Text("namespace") ?? "default";
        return new KubeconfigEntry(
            new KubeContext(name, @namespace, server) { Entry = cluster.ToJsonString() },
            cluster, Find("users", context.Text("user"))?.Map("user") ?? []);

        // Like kubectl: the first file that has a name decides.
        JsonObject? Find(string list, string? wanted) =>
            files.SelectMany(file => file.Items(list)).FirstOrDefault(item => item.Text("name") == wanted);
    }

    /// <summary>The cluster that this process runs in, with its pod's service account.</summary>
    private static KubeconfigEntry InPod(KubeTarget target)
    {
        var pod = KubernetesClientConfiguration.InClusterConfig();
        const string Account = "/var/run/secrets/kubernetes.io/serviceaccount/";
        return new KubeconfigEntry(
            new KubeContext("in-cluster", target.Namespace.OrNull() ?? pod.Namespace ?? "default", pod.Host),
            new JsonObject { ["certificate-authority"] = Account + "ca.crt" },
            new JsonObject { ["tokenFile"] = Account + "token" });
    }
}
