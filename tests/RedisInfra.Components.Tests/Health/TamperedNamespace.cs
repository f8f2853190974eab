using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;

namespace RedisInfra.Components.Tests.Health;

/// <summary>
/// Arranges what a namespace looks like after a change with kubectl. Objects are replaced and never changed, because
/// copies of the cluster share them.
/// </summary>
internal sealed class TamperedNamespace(FakeKubernetes cluster, string @namespace)
{
    public FakeKubernetes Cluster => cluster;

    public string Namespace => @namespace;

    public IReadOnlyList<JsonObject> All => [.. cluster.Objects.Values];

    public TamperedNamespace Later() => new(cluster.Later(), @namespace);

    public JsonObject? Find(string kind, string name) => cluster.Find(kind, name, @namespace);

    /// <summary>Stores a new object whose fields belong to this manager.</summary>
    public JsonObject Create(JsonObject manifest, string manager = DeclaredObject.FieldManager)
    {
        cluster.Objects.Remove(FakeKubernetes.KeyOf(manifest));
        var stored = cluster.Apply(manifest);
        stored["metadata"]!["managedFields"] = new JsonArray(FieldsOf(manager, ownsReplicas: true));
        return stored;
    }

    public void Create(string kind, string name, object fields) =>
        cluster.Create(kind, name, fields, labels: null, @namespace);

    public void Apply(Tamper tamper, string kind, string name)
    {
        var original = cluster.OfKind(kind).Single(value => value.Name() == name);
        if (tamper is Tamper.Delete or Tamper.DeleteWithOrphans)
        {
            Delete(original, keepsPods: tamper == Tamper.DeleteWithOrphans);
        }
        else
        {
            var edited = Tampers.Edit(tamper, kind, original);
            var isNew = tamper == Tamper.Duplicate || Tampers.Replaces(tamper, kind);
            var stored = isNew ? Create(edited, "kubectl") : Update(tamper, edited);
            if (Tampers.IsWorkload(kind))
                RunPodsOf(stored);
        }

        foreach (var pvc in cluster.OfKind(Kinds.Pvc).Where(pvc => Find(Kinds.Volume, VolumeOf(pvc)) is null))
            Change(pvc, lost => lost["status"] = new JsonObject { ["phase"] = "Lost" });
        RenewEndpoints();
    }

    /// <summary>The pods of a workload, or the pods that use a PVC or a PersistentVolume.</summary>
    public IEnumerable<string> PodsOf(string kind, string name)
    {
        if (kind == Kinds.Volume)
        {
            return cluster.OfKind(Kinds.Pvc).Where(pvc => VolumeOf(pvc) == name)
                .SelectMany(pvc => PodsOf(Kinds.Pvc, pvc.Name()));
        }

        if (kind == Kinds.Pvc)
            return cluster.OfKind(Kinds.Pod).Where(pod => PvcsOf(pod).Contains(name)).Select(pod => pod.Name());
        return Tampers.IsWorkload(kind) ? cluster.PodsOf(kind, name, @namespace).Select(pod => pod.Name()) : [];
    }

    public void RunPodsOf(JsonObject workload)
    {
        foreach (var pod in cluster.RunPodsOf(workload))
        {
            pod["spec"] = Shorten(pod["spec"]!);
            foreach (var pvc in PvcsOf(pod).Where(pvc => Find(Kinds.Pvc, pvc) is null))
                cluster.AddPvc(pvc, "1Gi", @namespace: @namespace);
        }

        // An edited template must be found by itself, and not through the pods that it makes outdated.
        workload.Remove("status");
    }

    public void RenewEndpoints()
    {
        foreach (var slice in cluster.OfKind(Kinds.EndpointSlice))
            cluster.Objects.Remove(FakeKubernetes.KeyOf(slice));
        cluster.OfKind(Kinds.Service).ForEach(cluster.AddEndpointsOf);
    }

    private JsonObject Update(Tamper tamper, JsonObject edited)
    {
        var isScaled = tamper is Tamper.ScaleUp or Tamper.ScaleDown;
        var metadata = edited["metadata"]!;
        metadata["managedFields"] =
            new JsonArray(FieldsOf(DeclaredObject.FieldManager, !isScaled), FieldsOf("kubectl", isScaled));
        if (tamper == Tamper.MarkForDeletion)
            metadata["deletionTimestamp"] = cluster.Timestamp;
        return cluster.Objects[FakeKubernetes.KeyOf(edited)] = edited;
    }

    private void Delete(JsonObject value, bool keepsPods)
    {
        cluster.Objects.Remove(FakeKubernetes.KeyOf(value));
        if (!Tampers.IsWorkload(value.Kind()))
            return;

        // The orphans of a Deployment keep their ReplicaSet.
        foreach (var pod in cluster.PodsOf(value.Kind(), value.Name(), @namespace))
        {
            if (!keepsPods)
                cluster.Objects.Remove(FakeKubernetes.KeyOf(pod));
            else if (value.Kind() == Kinds.StatefulSet)
                Change(pod, orphan => orphan["metadata"]!.AsObject().Remove("ownerReferences"));
        }
    }

    private void Change(JsonObject value, Action<JsonObject> change)
    {
        var copy = value.DeepClone().AsObject();
        change(copy);
        cluster.Objects[FakeKubernetes.KeyOf(copy)] = copy;
    }

    /// <summary>Only what the reader looks at in a pod's spec, which keeps thousands of cases fast.</summary>
    private static JsonObject Shorten(JsonNode spec)
    {
        var containers = FakeKubernetes.Items(spec["containers"]).Select(item => new
        {
            name = item["name"],
            volumeMounts = item["volumeMounts"],
            env = FakeKubernetes.Items(item["env"]).Where(variable => variable["valueFrom"]?["fieldRef"] is not null),
        });
        return FakeKubernetes.ToJson(new { nodeName = spec["nodeName"], containers, volumes = spec["volumes"] });
    }

    public static JsonObject FieldsOf(string manager, bool ownsReplicas)
    {
        var spec = new JsonObject { [ownsReplicas ? "f:replicas" : "f:template"] = new JsonObject() };
        return new JsonObject { ["manager"] = manager, ["fieldsV1"] = new JsonObject { ["f:spec"] = spec } };
    }

    private static string VolumeOf(JsonObject pvc) => (string)pvc["spec"]!["volumeName"]!;

    private static IEnumerable<string> PvcsOf(JsonObject pod) => FakeKubernetes.Items(pod["spec"]!["volumes"])
        .Select(volume => (string?)volume["persistentVolumeClaim"]?["claimName"]).OfType<string>();
}
