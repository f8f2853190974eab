using Pulumi;

namespace RedisInfra.Components;

/// <summary>The names of a static volume and of its PVC.</summary>
/// <param name="VolumeRole">The role of the volume's resource among the component's children.</param>
/// <param name="PvcRole">The role of the PVC's resource.</param>
/// <param name="Volume">The volume's name without the namespace and the digest of the export.</param>
/// <param name="Pvc">The PVC's name.</param>
/// <param name="VolumeLabels">The labels of the volume.</param>
/// <param name="PvcLabels">The labels of the PVC.</param>
/// <param name="Member">The pod that uses them; null if all members share them.</param>
internal sealed record NfsPair(
    string VolumeRole, string PvcRole, Input<string> Volume, Input<string> Pvc, Dictionary<string, string> VolumeLabels,
    Dictionary<string, string> PvcLabels, string? Member)
{
    /// <summary>One volume and PVC for all members.</summary>
    public static NfsPair Shared(
        string rolePrefix, Input<string> pvc, Dictionary<string, string> labels, string? member = null) =>
        new($"{rolePrefix}volume", $"{rolePrefix}claim", pvc, pvc, labels, labels, member);
}
