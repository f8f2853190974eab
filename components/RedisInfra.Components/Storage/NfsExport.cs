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
        // PersistentVolumes have no namespace, so the component's namespace is part of their names.
        var name = scope.Namespace.Apply(ns => $"{ns}-{pair.Volume}");
        var volume = new PersistentVolume(
            scope.ChildName(pair.VolumeRole),
            new PersistentVolumeArgs
            {
                Metadata = ComponentScope.Meta(name, ns: null, Inputs.Map(pair.VolumeLabels)),
                Spec = VolumeSpec(nfs, scope.Namespace, pair),
            },
            scope.Child());
        // With an empty class, the provisioner of the default class ignores the PVC.
        var spec = VolumeBuilder.PvcSpec(AccessMode, nfs.Size, "");
        // A volume with another server or path is replaced, and Kubernetes only deletes it after its PVC. Pulumi
        // replaces the PVC, too, and deletes it first, if an input of the PVC depends on the volume.
        spec.VolumeName = Output.Tuple(name, volume.Urn).Apply(values => values.Item1);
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
        VolumeBuilder.PvcTemplate(name, labels, AccessMode, Quantity.Gibibytes(1), "");

    /// <summary>The location of the members' folders: "server:/path".</summary>
    public static Output<string> Location(RedisStorage.Nfs nfs) =>
        Output.Tuple(nfs.Server.ToOutput(), nfs.Path.ToOutput()).Apply(parts => $"{parts.Item1}:{parts.Item2}");

    /// <summary>The location of a member's files: "server:/path/member".</summary>
    public static Output<string> Location(RedisStorage.Nfs nfs, string member) =>
        Location(nfs).Apply(export => Below(export, member));

    private const string AccessMode = "ReadWriteMany";

    private static string Below(string path, string folder) => $"{path.TrimEnd('/')}/{folder}";

    private static PersistentVolumeSpecArgs VolumeSpec(
        RedisStorage.Nfs nfs, Input<string> pvcNamespace, NfsPair pair) => new()
        {
            AccessModes = { AccessMode },
            Capacity = { ["storage"] = Inputs.Text(nfs.Size)! },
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
