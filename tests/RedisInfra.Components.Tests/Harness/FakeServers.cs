using System.Text.Json.Nodes;
using RedisInfra.Components.Tests.Health;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Components.Tests.Harness;

/// <summary>
/// The arrangement that the tests of a <see cref="FakeStack"/> share: the declared pods are ready at once, and their
/// agents give fixed answers. A pod whose name ends in -0 is a master.
/// </summary>
internal sealed class FakeServers(FakeKubernetes cluster)
{
    /// <summary>What every Redis server answers to INFO, besides its role.</summary>
    public Dictionary<string, object> Info { get; } = new()
    {
        ["redis_version"] = "8.8.0",
        ["db0"] = "keys=300,expires=0",
        ["used_memory"] = 30 << 20,
        ["aof_enabled"] = 1,
        ["aof_last_write_status"] = "ok",
    };

    /// <summary>Whether each template of a StatefulSet is kept in a ControllerRevision.</summary>
    public bool KeepsRevisions { get; set; }

    /// <summary>One reply that has the answer to every call.</summary>
    public AgentReply ReplyOf(string pod, params string[] moreInfo)
    {
        var role = pod.EndsWith("-0", StringComparison.Ordinal) ? "role:master" : "role:slave\nmaster_link_status:up";
        var info = string.Join('\n', [.. Info.Select(field => $"{field.Key}:{field.Value}"), role, .. moreInfo]);
        return FakeKubernetes.Reporting(info) with { Health = new() { Info = info }, Folders = [], Drift = [] };
    }

    /// <summary>Stores an object of the Kubernetes provider, with its pods.</summary>
    public void Apply(JsonObject manifest)
    {
        // The fake merges metadata, and would keep a label or an annotation that is no longer declared.
        var metadata = cluster.Find(manifest.Kind(), manifest.Name())?["metadata"]!.AsObject();
        metadata?.Remove("labels");
        metadata?.Remove("annotations");
        var manager = metadata is null ? FieldOwners.Creator : DeclaredObject.FieldManager;
        var fields = TamperedNamespace.FieldsOf(manager, ownsReplicas: true);
        var stored = cluster.Apply(manifest);
        stored["metadata"]!["managedFields"] = new JsonArray(fields);
        if (stored.Kind() is Kinds.StatefulSet or Kinds.Deployment)
            Run(stored);
        if (stored.Kind() == Kinds.Service)
            cluster.AddEndpointsOf(stored);
        BindPvcs();
    }

    /// <summary>Each workload has its pods, each PVC its volume, and each Service its endpoints.</summary>
    public void Run()
    {
        cluster.OfKind(Kinds.StatefulSet).ForEach(Run);
        cluster.OfKind(Kinds.Deployment).ForEach(Run);
        BindPvcs();
    }

    private void Run(JsonObject workload)
    {
        var pods = cluster.PodsOf(workload.Kind(), workload.Name(), workload.Namespace()!);
        pods.AddRange(cluster.RunPodsOf(workload));
        if (KeepsRevisions && workload.Kind() == Kinds.StatefulSet)
            cluster.AddRevisionOf(workload);

        // Renewing the endpoints of all Services would take too long with 500 shards.
        var services = cluster.OfKind(Kinds.Service)
            .FindAll(service => pods.Exists(pod => FakeKubernetes.Selects(service, pod)));
        services.ForEach(cluster.AddEndpointsOf);
    }

    private void BindPvcs()
    {
        foreach (var pvc in cluster.OfKind(Kinds.Pvc).Where(pvc => pvc["status"] is null))
        {
            var size = $"{pvc["spec"]!["resources"]!["requests"]!["storage"]}";
            cluster.AddPvc(pvc.Name(), size)["metadata"] = pvc["metadata"]!.DeepClone();
        }
    }
}
