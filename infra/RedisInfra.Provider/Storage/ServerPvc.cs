using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Storage;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Storage;

/// <summary>The PVC of a single server.</summary>
/// <param name="Pvc">Its name, size and class.</param>
/// <param name="Kubernetes">The cluster, the namespace, and whether the PVC is kept.</param>
/// <param name="Labels">Its labels.</param>
internal sealed record ServerPvc(
    DeclaredPvc Pvc, KubernetesSettings Kubernetes, IReadOnlyDictionary<string, string> Labels)
{
    public string Id => $"{Kubernetes.Namespace}/{Pvc.Name}";

    /// <summary>The name of the PVC in messages.</summary>
    public string Where => $"PVC \"{Id}\"";

    public KubeObjectRef ObjectRef => new("v1", "PersistentVolumeClaim", Kubernetes.Namespace, Pvc.Name);

    public bool Owns(JsonObject found) =>
        Labels.All(label => found.Metadata().Labels.Find(label.Key) == label.Value);

    public JsonObject Declared()
    {
        var spec = new JsonObject
        {
            ["accessModes"] = new JsonArray("ReadWriteOnce"),
            ["resources"] = new JsonObject { ["requests"] = new JsonObject { ["storage"] = Pvc.Size } },
        };
        if (Pvc.StorageClass is not null)
            spec["storageClassName"] = Pvc.StorageClass;
        return ObjectRef.With(JsonSerializer.SerializeToNode(Labels)!, "spec", spec);
    }

    /// <summary>Null if a StatefulSet creates the PVCs.</summary>
    public static ServerPvc? From(Inputs<VolumesSpec> inputs) =>
        inputs.Spec.HasSet ? null : new(inputs.Spec.Claims.Single(), inputs.Kubernetes, inputs.Spec.Labels!);
}
