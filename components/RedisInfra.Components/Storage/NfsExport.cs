using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Errors;

namespace RedisInfra.Components;

/// <summary>Declares the objects of an <see cref="NfsVolume"/>.</summary>
internal static class NfsExport
{
    public const string DefaultSize = "8Gi";

    public static InputList<string> DefaultMountOptions => ["hard", "noexec", "nosuid", "nodev"];

    /// <summary>Declares the volume and its PVC. When both are deleted, the files stay on the server.</summary>
    /// <param name="scope">The scope of the deployment, or of the <see cref="NfsVolume"/>.</param>
    /// <param name="resourceName">The Pulumi name of the <see cref="NfsVolume"/>.</param>
    /// <param name="nfs">The export.</param>
    /// <param name="pair">The names and labels of the objects.</param>
    /// <param name="optionsAfter">Creates the options of a child from its dependencies.</param>
    public static (PersistentVolume Volume, PersistentVolumeClaim Pvc) Create(
        ComponentScope scope, string resourceName, RedisStorage.Nfs nfs, NfsPair pair,
        Func<Resource[], CustomResourceOptions> optionsAfter)
    {
        var name = VolumeName(scope, nfs, pair);
        var volumeArgs = new PersistentVolumeArgs
        {
            Metadata = scope.Meta(name, ns: null, Inputs.Map(pair.VolumeLabels)),
            Spec = VolumeSpec(nfs, scope.Namespace, pair),
        };
        var volumeOptions = optionsAfter([]);
        if (!pair.IsChecked)
            volumeOptions.IgnoreChanges.AddRange(["metadata.name", "spec.nfs", "spec.claimRef"]);
        var volume = new PersistentVolume($"{resourceName}-pv", volumeArgs, volumeOptions);

        // With an empty class, the provisioner of the default class ignores the PVC.
        var spec = VolumeBuilder.PvcSpec(AccessMode, nfs.Size, "");
        spec.VolumeName = name;
        var options = optionsAfter([volume]);
        if (!pair.IsChecked)
            options.DependsOn.AddRange(Output.Create(RefuseReplacementAsync(scope, name, volume)));
        // The size of a bound PVC without a class can't change. Only the volume shows the new size; NFS doesn't
        // enforce it.
        options.IgnoreChanges.Add("spec.resources");
        var pvcArgs = new PersistentVolumeClaimArgs { Metadata = scope.Meta(pair.Pvc, pair.PvcLabels), Spec = spec };
        return (volume, new PersistentVolumeClaim($"{resourceName}-pvc", pvcArgs, options));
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

    /// <summary>
    /// To replace the PVC, Pulumi would first delete the workloads that mount it, before their own checks can refuse
    /// that. So the volume ignores such a change, and still has its former name.
    /// </summary>
    /// <returns>An empty list of dependencies.</returns>
    /// <exception cref="ResourceException">The name, the namespace or the export has changed.</exception>
    private static async Task<ImmutableArray<Resource>> RefuseReplacementAsync(
        ComponentScope scope, Output<string> name, PersistentVolume volume)
    {
        var declared = await Inputs.KnownAsync<string>(name).ConfigureAwait(false);
        var deployed = await Inputs.KnownAsync<string>(volume.Metadata.Apply(found => found?.Name!))
            .ConfigureAwait(false);
        if (declared is null || deployed is null || declared == deployed)
            return [];

        var refusal = StorageErrors.ImmutableSetting.At(
            scope.Subject, $"The volume {deployed} has another name, namespace or export.",
            cause: "The PVC would have to be replaced, together with the workloads that mount it.",
            remedy: "Roll back the change, or declare another NfsVolume with a new name.");
        throw new ResourceException(refusal.ToString(), scope.Parent, hideStack: true);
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
/// <param name="Volume">The volume's name without the namespace and the digest of the export.</param>
/// <param name="Pvc">The PVC's name.</param>
/// <param name="VolumeLabels">The labels of the volume.</param>
internal sealed record NfsPair(Input<string> Volume, Input<string> Pvc, Dictionary<string, string> VolumeLabels)
{
    public Dictionary<string, string> PvcLabels { get; init; } = VolumeLabels;

    /// <summary>The pod that uses them; null if all members share them.</summary>
    public string? Member { get; init; }

    /// <summary>Whether the preflight of a deployment decides about a change of the names or of the export.</summary>
    public bool IsChecked { get; init; } = true;
}
