using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;

namespace RedisInfra.Components;

/// <summary>Creates the arguments of volumes and claims for all components.</summary>
internal static class VolumeBuilder
{
    /// <summary>The name of the volume with a server's data.</summary>
    public const string DataVolume = "data";

    /// <summary>A claim template of a StatefulSet.</summary>
    public static PersistentVolumeClaimArgs ClaimTemplate(
        string name, IEnumerable<KeyValuePair<string, string>> labels, string accessMode, Input<Quantity> size,
        Input<string>? storageClass) => new()
        {
            Metadata = new ObjectMetaArgs { Name = name, Labels = Inputs.Map(labels) },
            Spec = ClaimSpec(accessMode, size, storageClass),
        };

    /// <summary>The spec of a claim.</summary>
    public static PersistentVolumeClaimSpecArgs ClaimSpec(
        string accessMode, Input<Quantity> size, Input<string>? storageClass)
    {
        var spec = new PersistentVolumeClaimSpecArgs
        {
            AccessModes = { accessMode },
            Resources = new VolumeResourceRequirementsArgs { Requests = { ["storage"] = Inputs.Text(size)! } },
        };
        if (storageClass is not null)
            spec.StorageClassName = storageClass;
        return spec;
    }

    /// <summary>A volume in a folder of the pod.</summary>
    public static VolumeArgs Folder(string name, RedisStorage.Ephemeral ephemeral)
    {
        var folder = new EmptyDirVolumeSourceArgs();
        if (Inputs.Text(ephemeral.SizeLimit) is { } limit)
            folder.SizeLimit = limit;
        return new VolumeArgs { Name = name, EmptyDir = folder };
    }

    /// <summary>The volume of a claim.</summary>
    public static VolumeArgs Claimed(string name, Input<string> claim) => new()
    {
        Name = name,
        PersistentVolumeClaim = new PersistentVolumeClaimVolumeSourceArgs { ClaimName = claim },
    };

    /// <summary>
    /// The Kubernetes cluster and namespace of the pods, and what the provider does with the claims of removed members.
    /// NFS claims are declared one by one and deleted with their members; their files stay, and messages name the
    /// place.
    /// </summary>
    /// <param name="scope">The component's scope.</param>
    /// <param name="claimLabels">The labels of the members' claims.</param>
    /// <param name="storage">The storage of the members.</param>
    /// <param name="second">The storage of the members' second volumes. Messages don't name its NFS folders.</param>
    /// <param name="caSecret">The Secret with the members' certificate authority; null without TLS.</param>
    public static KubernetesTargetArgs Access(
        ComponentScope scope, Dictionary<string, string> claimLabels, RedisStorage storage,
        RedisStorage? second = null, Output<string>? caSecret = null)
    {
        var reach = scope.Kubernetes;
        if (caSecret is not null)
            reach.CaSecret = caSecret;
        if ((storage as RedisStorage.Claims ?? second as RedisStorage.Claims) is { } claims)
        {
            reach.ClaimPolicy = claims.RetentionPolicy == "Delete" ? "delete" : "retain";
            reach.ClaimSelector = Labels.ClaimSelector(claimLabels);
        }

        if (storage is RedisStorage.Nfs nfs)
            reach.FilesAt = NfsExport.Place(nfs);
        return reach;
    }

    /// <summary>The declared size; null if none is declared.</summary>
    public static Input<Quantity>? SizeOf(RedisStorage storage) => storage switch
    {
        RedisStorage.Claims claims => claims.Size,
        RedisStorage.Nfs nfs => nfs.Size,
        RedisStorage.Ephemeral ephemeral => ephemeral.SizeLimit,
        _ => throw new InvalidOperationException($"bug in RedisInfra: storage {storage.GetType().Name} is not handled"),
    };
}
