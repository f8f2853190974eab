using System.Collections.Immutable;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Storage;

/// <summary>A claim template, or a claim, as it is declared.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Size">Its size, as it is written.</param>
/// <param name="StorageClass">Its class; null for the default one.</param>
internal sealed record DeclaredClaim(string Name, string Size, string? StorageClass)
{
    public static DeclaredClaim Read(InputReader reader)
    {
        var size = reader.Text("size") ?? "";
        if (size.Length > 0 && StorageSize.Bytes(size) is null)
            reader.Fail("size", "RI3103", $"is \"{size}\"; it must be a Kubernetes quantity such as 10Gi");
        return new DeclaredClaim(reader.Text("name") ?? "", size, reader.Text("storageClass"));
    }
}

/// <summary>The inputs of a VolumeExpansion.</summary>
/// <param name="Workload">The StatefulSet, or another workload that uses the claims.</param>
/// <param name="Kubernetes">The cluster.</param>
/// <param name="Pods">The StatefulSet's pods; empty when the claims are no StatefulSet's.</param>
/// <param name="Claims">The declared claims or claim templates.</param>
internal sealed record VolumeExpansionInputs(
    string Workload, KubernetesSettings Kubernetes, ImmutableArray<string> Pods, ImmutableArray<DeclaredClaim> Claims)
    : IInputs<VolumeExpansionInputs>
{
    /// <summary>The claims in messages.</summary>
    public string Where => $"volumes of \"{Workload}\"";

    public string Id => $"{Kubernetes.Namespace}/{Workload}";

    /// <summary>Whether a StatefulSet makes the claims.</summary>
    public bool HasSet => Pods.Length > 0;

    /// <summary>The names of a template's claims, or of the claim itself.</summary>
    public IEnumerable<string> NamesOf(DeclaredClaim claim) =>
        HasSet ? Pods.Select(pod => $"{claim.Name}-{pod}") : [claim.Name];

    /// <summary>The declared claim with a name; null when there is none.</summary>
    public DeclaredClaim? Find(string name) => Claims.FirstOrDefault(claim => claim.Name == name);

    /// <summary>
    /// Whether <paramref name="old"/> has other sizes or classes. This must be true exactly when the Kubernetes
    /// provider replaces the StatefulSet, so the components write each size in only one way.
    /// </summary>
    public bool Differs(VolumeExpansionInputs old) =>
        Claims.Any(claim => old.Find(claim.Name) is { } was && was != claim);

    public static VolumeExpansionInputs? Read(InputReader reader)
    {
        var workload = reader.Text("workload");
        var kubernetes = KubernetesSettings.Read(reader);
        var pods = reader.Texts("pods");
        var claims = reader.Items("claims", DeclaredClaim.Read);
        return reader.IsComplete ? new VolumeExpansionInputs(workload!, kubernetes!, pods, claims) : null;
    }
}
