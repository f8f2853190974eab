using k8s.Models;

namespace RedisInfra.Provider.Shared;

/// <summary>A storage class.</summary>
/// <param name="Expands">Whether its volumes can grow.</param>
/// <param name="IsDefault">Whether PVCs that name no class get this one.</param>
internal sealed record VolumeClass(string Name, bool Expands, bool IsDefault)
{
    private static readonly string[] s_defaultAnnotations =
    [
        "storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class",
    ];

    public static VolumeClass From(V1StorageClass storageClass) => new(
        storageClass.Name(), Expands: storageClass.AllowVolumeExpansion == true,
        IsDefault: s_defaultAnnotations.Any(key => storageClass.GetAnnotation(key) == "true"));
}
