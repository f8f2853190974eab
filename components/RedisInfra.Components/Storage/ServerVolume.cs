using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Components;

/// <summary>A volume of each server of a StatefulSet: a PVC, an NFS export or a folder of the pod.</summary>
/// <param name="Storage">The declared storage.</param>
/// <param name="PvcLabels">The labels of the servers' PVCs.</param>
internal sealed record ServerVolume(RedisStorage Storage, Dictionary<string, string> PvcLabels)
{
    /// <summary>The name of the volume and of the PVC template. The volume is mounted at /NAME.</summary>
    public string Name { get; init; } = VolumeBuilder.DataVolume;

    /// <summary>The PVC of a shared NFS export or of a single server; null if each pod has its own PVC.</summary>
    public string? SharedPvc { get; init; }

    /// <summary>The PVC that all pods mount: the user's own PVC for the export, or else the shared PVC.</summary>
    private Input<string>? MountedPvc => (Storage as RedisStorage.Nfs)?.PvcName ?? Inputs.Optional(SharedPvc);

    /// <summary>The first part of the roles of its objects among the component's children.</summary>
    public string RolePrefix { get; init; } = "";

    /// <summary>The last part of the name of a server's NFS folder, after the pod's name.</summary>
    public string FolderSuffix { get; init; } = "";

    /// <summary>The folder of a single server, which doesn't depend on the name of its pod.</summary>
    public string? FixedFolder { get; init; }

    /// <summary>The name of a server's NFS folder or export.</summary>
    public string Folder => FixedFolder ?? FolderOf("$(POD_NAME)");

    /// <summary>
    /// The PVC template of the StatefulSet; null if there is none. NFS PVCs are declared separately, and the
    /// StatefulSet finds them by their names, so only the name of such a template matters.
    /// </summary>
    public PersistentVolumeClaimArgs? PvcTemplate => Storage switch
    {
        RedisStorage.Claims pvcs =>
            VolumeBuilder.PvcTemplate(Name, PvcLabels, "ReadWriteOnce", pvcs.Size, pvcs.StorageClass),
        RedisStorage.Nfs when SharedPvc is null => NfsExport.PvcTemplate(Name, PvcLabels),
        _ => null,
    };

    /// <summary>The volume of the pod; null if it comes from the PVC template.</summary>
    public VolumeArgs? PodVolume => Storage switch
    {
        RedisStorage.Ephemeral ephemeral => VolumeBuilder.Folder(Name, ephemeral),
        _ when MountedPvc is { } pvc => VolumeBuilder.FromPvc(Name, pvc),
        _ => null,
    };

    /// <summary>The mount in the container. On a shared export, each pod mounts its own folder.</summary>
    public VolumeMountArgs Mount
    {
        get
        {
            var mount = new VolumeMountArgs { Name = Name, MountPath = $"/{Name}" };
            var isSharedExport = Storage is RedisStorage.Nfs { ExportPerMember: false };
            if (FixedFolder is not null && (isSharedExport || Storage is RedisStorage.Claims))
                mount.SubPath = FixedFolder;
            else if (isSharedExport)
                mount.SubPathExpr = Folder;
            return mount;
        }
    }

    /// <summary>The description of the volume for the data check.</summary>
    public Output<DataVolume> Describe()
    {
        var volume = new DataVolume(Name);
        if (Storage is not RedisStorage.Ephemeral ephemeral)
        {
            return Inputs.OrNull(MountedPvc?.ToOutput())
                .Apply(pvc => volume with { IsOnNfs = Storage is RedisStorage.Nfs, SharedClaim = pvc });
        }

        var folder = volume with { IsEphemeral = true };
        return ephemeral.SizeLimit?.AsQuantity().Apply(limit => folder with { SizeLimit = limit.Bytes })
            ?? Output.Create(folder);
    }

    /// <summary>Declares the NFS volumes with their PVCs: one for all servers, or one for each server.</summary>
    /// <param name="scope">The component's scope.</param>
    /// <param name="volumeLabels">The labels of the volumes.</param>
    /// <param name="workload">The first part of the pods' names.</param>
    /// <param name="pods">The names of the servers' pods.</param>
    public IReadOnlyList<Resource> Exports(
        ComponentScope scope, Dictionary<string, string> volumeLabels, string workload, IEnumerable<string> pods)
    {
        if (Storage is not RedisStorage.Nfs { PvcName: null } nfs)
            return [];
        if (SharedPvc is { } pvc)
            return Declare("nfs", new NfsPair(pvc, pvc, volumeLabels) { Member = FixedFolder });
        return [.. pods.SelectMany(DeclareFor)];

        IReadOnlyList<Resource> DeclareFor(string pod) => Declare(
            $"nfs-{pod[(workload.Length + 1)..]}",
            new NfsPair(FolderOf(pod), $"{Name}-{pod}", volumeLabels)
            {
                PvcLabels = PvcLabels,
                Member = FolderOf(pod),
            });

        IReadOnlyList<Resource> Declare(string role, NfsPair pair) =>
            new NfsVolume(scope, RolePrefix + role, nfs, pair).Objects;
    }

    private string FolderOf(string pod) => pod + FolderSuffix;
}
