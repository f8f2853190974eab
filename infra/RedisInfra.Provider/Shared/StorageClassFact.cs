using k8s.Models;

namespace RedisInfra.Provider.Shared;

/// <summary>A storage class.</summary>
/// <param name="AllowsExpansion">Whether its volumes can grow.</param>
/// <param name="IsDefault">Whether PVCs that name no class get this one.</param>
internal sealed record StorageClassFact(string Name, bool AllowsExpansion, bool IsDefault)
{
    private static readonly string[] s_defaultAnnotations =
    [
        "storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class",
    ];

    public static StorageClassFact From(V1StorageClass storageClass) => new(
        storageClass.Name(), AllowsExpansion: storageClass.AllowVolumeExpansion == true,
        IsDefault: s_defaultAnnotations.Any(key => storageClass.GetAnnotation(key) == "true"));
}
