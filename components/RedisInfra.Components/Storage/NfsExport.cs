using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;

namespace RedisInfra.Components;

/// <summary>
/// Declares an NFS export as a PersistentVolume with its PVC. The two name each other, so nothing else can bind them.
/// </summary>
internal static class NfsExport
{
    /// <summary>Declares the volume and its PVC. When both are deleted, the files stay on the server.</summary>
    public static IReadOnlyList<Resource> Create(ComponentScope scope, RedisStorage.Nfs nfs, NfsPair pair)
    {
        var name = VolumeName(scope, nfs, pair);
        var volume = new PersistentVolume(
            scope.ChildName(pair.VolumeRole),
            new PersistentVolumeArgs
            {
                Metadata = scope.Meta(name, ns: null, Inputs.Map(pair.VolumeLabels)),
                Spec = VolumeSpec(nfs, scope.Namespace, pair),
            },
            scope.Child());
        // With an empty class, the provisioner of the default class ignores the PVC.
        var spec = VolumeBuilder.PvcSpec(AccessMode, nfs.Size, "");
        spec.VolumeName = name;
        var options = scope.Child(volume);
        // The size of a bound PVC without a class can't change. Only the volume shows the new size; NFS doesn't
        // enforce it.
        options.IgnoreChanges.Add("spec.resources");
        return
        [
            volume,
            new PersistentVolumeClaim(
                scope.ChildName(pair.PvcRole),
                new PersistentVolumeClaimArgs { Metadata = scope.Meta(pair.Pvc, pair.PvcLabels), Spec = spec },
                options),
        ];
    }

    /// <summary>
    /// A PVC template for a StatefulSet whose PVCs are declared separately: the StatefulSet finds them by their
    /// names. It never changes, because no PVC is created from it.
    /// </summary>
    public static PersistentVolumeClaimArgs PvcTemplate(
        string name, IEnumerable<KeyValuePair<string, string>> labels) =>
        VolumeBuilder.PvcTemplate(name, labels, AccessMode, "1Gi", "");

    /// <summary>The location of the members' folders: "server:/path".</summary>
    public static Output<string> Location(RedisStorage.Nfs nfs) =>
        Output.Tuple(nfs.Server.ToOutput(), nfs.Path.ToOutput()).Apply(parts => $"{parts.Item1}:{parts.Item2}");

    /// <summary>The location of a member's files: "server:/path/member".</summary>
    public static Output<string> Location(RedisStorage.Nfs nfs, string member) =>
        Location(nfs).Apply(export => Below(export, member));

    private const string AccessMode = "ReadWriteMany";
    private const int DigestLength = 8;

    /// <summary>
    /// PersistentVolumes have no namespace, so the component's namespace is part of their names. A volume on another
    /// export gets another name, so Pulumi replaces the PVC, too, and deletes the old volume last. With the same name,
    /// Pulumi would delete the volume first, and wait forever, because Kubernetes keeps a volume that has a PVC.
    /// </summary>
    private static Output<string> VolumeName(ComponentScope scope, RedisStorage.Nfs nfs, NfsPair pair)
    {
        var location = nfs.ExportPerMember && pair.Member is { } member ? Location(nfs, member) : Location(nfs);
        return Output.Format($"{scope.Namespace}-{pair.Volume}-{location.Apply(Digest)}");

        static string Digest(string location) => Naming.Digest(location, DigestLength);
    }

    private static string Below(string path, string folder) => $"{path.TrimEnd('/')}/{folder}";

    private static PersistentVolumeSpecArgs VolumeSpec(
        RedisStorage.Nfs nfs, Input<string> pvcNamespace, NfsPair pair) => new()
        {
            AccessModes = { AccessMode },
            Capacity = { ["storage"] = Inputs.Text(nfs.Size.AsQuantity())! },
            ClaimRef = new ObjectReferenceArgs
            {
                ApiVersion = "v1",
                Kind = "PersistentVolumeClaim",
                Namespace = pvcNamespace,
                Name = pair.Pvc,
            },
            MountOptions = nfs.MountOptions,
            Nfs = new NFSVolumeSourceArgs
            {
                Server = nfs.Server,
                Path = nfs.ExportPerMember && pair.Member is { } member
                ? nfs.Path.Apply(path => Below(path, member))
                : nfs.Path,
            },
            // Kubernetes can't delete an export: with "Delete" the volume would fail.
            PersistentVolumeReclaimPolicy = "Retain",
            StorageClassName = "",
            VolumeMode = "Filesystem",
        };
}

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
