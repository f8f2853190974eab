namespace RedisInfra.Components;

/// <summary>The names of a static volume and of its PVC.</summary>
/// <param name="VolumeRole">The role of the volume's resource among the component's children.</param>
/// <param name="ClaimRole">The role of the PVC's resource.</param>
/// <param name="Volume">The volume's name without the namespace, which is put in front of it.</param>
/// <param name="Claim">The PVC's name.</param>
/// <param name="VolumeLabels">The labels of the volume.</param>
/// <param name="ClaimLabels">The labels of the PVC.</param>
/// <param name="Member">The pod that uses them; null if all members share them.</param>
internal sealed record NfsPair(
    string VolumeRole, string ClaimRole, string Volume, string Claim, Dictionary<string, string> VolumeLabels,
    Dictionary<string, string> ClaimLabels, string? Member)
{
    /// <summary>One volume and PVC for all members.</summary>
    public static NfsPair Shared(string rolePrefix, string claim, Dictionary<string, string> labels) =>
        new($"{rolePrefix}volume", $"{rolePrefix}claim", claim, claim, labels, labels, null);
}
