using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Storage;

/// <summary>The inputs of a ServerClaim.</summary>
/// <param name="Claim">Its name, size and class.</param>
/// <param name="Kubernetes">The cluster, the namespace, and whether the claim is kept.</param>
/// <param name="Labels">Its labels.</param>
internal sealed record ServerClaimInputs(
    DeclaredClaim Claim, KubernetesSettings Kubernetes, ImmutableDictionary<string, string> Labels)
    : IInputs<ServerClaimInputs>
{
    public string Id => $"{Kubernetes.Namespace}/{Claim.Name}";

    /// <summary>The claim in messages.</summary>
    public string Where => $"claim \"{Id}\"";

    public ObjectText Place => new("v1", "PersistentVolumeClaim", Kubernetes.Namespace, Claim.Name, "");

    public bool Owns(JsonObject found) =>
        Labels.All(label => (string?)found["metadata"]?["labels"]?[label.Key] == label.Value);

    public JsonObject Declared()
    {
        var spec = new JsonObject
        {
            ["accessModes"] = new JsonArray("ReadWriteOnce"),
            ["resources"] = new JsonObject { ["requests"] = new JsonObject { ["storage"] = Claim.Size } },
        };
        if (Claim.StorageClass is not null)
            spec["storageClassName"] = Claim.StorageClass;
        return Place.With(JsonSerializer.SerializeToNode(Labels)!, "spec", spec);
    }

    public static ServerClaimInputs? Read(InputReader reader)
    {
        var (claim, kubernetes) = (DeclaredClaim.Read(reader), KubernetesSettings.Read(reader));
        var labels = reader.TextMap("labels");
        return reader.IsComplete ? new ServerClaimInputs(claim, kubernetes!, labels) : null;
    }
}
