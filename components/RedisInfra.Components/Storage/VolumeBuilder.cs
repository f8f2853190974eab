using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using RedisInfra.Model.Storage;

namespace RedisInfra.Components;

/// <summary>Creates the arguments of volumes and PVCs for all components.</summary>
internal static class VolumeBuilder
{
    /// <summary>The name of the volume with a server's data.</summary>
    public const string DataVolume = "data";

    /// <summary>A PVC template of a StatefulSet.</summary>
    public static PersistentVolumeClaimArgs PvcTemplate(
        string name, IEnumerable<KeyValuePair<string, string>> labels, string accessMode, Input<string> size,
        Input<string>? storageClass) => new()
        {
            Metadata = new ObjectMetaArgs { Name = name, Labels = Inputs.Map(labels) },
            Spec = PvcSpec(accessMode, size, storageClass),
        };

    public static PersistentVolumeClaimSpecArgs PvcSpec(
        string accessMode, Input<string> size, Input<string>? storageClass)
    {
        var spec = new PersistentVolumeClaimSpecArgs
        {
            AccessModes = { accessMode },
            Resources =
                new VolumeResourceRequirementsArgs { Requests = { ["storage"] = Inputs.Text(size.AsQuantity())! } },
        };
        if (storageClass is not null)
            spec.StorageClassName = storageClass;
        return spec;
    }

    /// <summary>A volume in a folder of the pod.</summary>
    public static VolumeArgs Folder(string name, RedisStorage.Ephemeral ephemeral)
    {
        var folder = new EmptyDirVolumeSourceArgs();
        if (Inputs.Text(ephemeral.SizeLimit?.AsQuantity()) is { } limit)
            folder.SizeLimit = limit;
        return new VolumeArgs { Name = name, EmptyDir = folder };
    }

    /// <summary>The volume of a PVC.</summary>
    public static VolumeArgs FromPvc(string name, Input<string> pvcName) => new()
    {
        Name = name,
        PersistentVolumeClaim = new PersistentVolumeClaimVolumeSourceArgs { ClaimName = pvcName },
    };

    /// <summary>
    /// The Kubernetes cluster and namespace of the pods, and what the provider does with the PVCs of removed members.
    /// NFS PVCs are declared one by one and deleted with their members; their files stay.
    /// </summary>
    /// <param name="scope">The component's scope.</param>
    /// <param name="pvcLabels">The labels of the members' PVCs.</param>
    /// <param name="storage">The storage of the members.</param>
    /// <param name="second">The storage of the members' second volumes, or null without such volumes.</param>
    /// <param name="caSecret">The Secret with the members' CA; null without TLS.</param>
    public static KubernetesTargetArgs Access(
        ComponentScope scope, Dictionary<string, string> pvcLabels, RedisStorage storage,
        RedisStorage? second = null, Output<string>? caSecret = null)
    {
        var target = scope.Kubernetes;
        if (caSecret is not null)
            target.CaSecret = caSecret;
        if ((storage as RedisStorage.Claims ?? second as RedisStorage.Claims) is { } pvcs)
        {
            target.PvcPolicy = pvcs.RetentionPolicy == RedisRetentionPolicy.Delete ? "delete" : "retain";
            target.PvcSelector = Labels.PvcSelector(pvcLabels);
        }

        return target;
    }

    /// <summary>The declared size; null if none is declared.</summary>
    public static Input<string>? SizeOf(RedisStorage storage) => storage switch
    {
        RedisStorage.Claims pvcs => pvcs.Size,
        RedisStorage.Nfs nfs => nfs.Size,
        RedisStorage.Ephemeral ephemeral => ephemeral.SizeLimit,
        _ => throw new InvalidOperationException($"bug in RedisInfra: storage {storage.GetType().Name} is not handled"),
    };

    public static Output<DeclaredPvc> ToDeclaredPvc(string name, RedisStorage.Claims storage) => Output
        .Tuple(Inputs.Text(storage.Size.AsQuantity())!.ToOutput(), Inputs.OrNull(storage.StorageClass?.ToOutput()))
        .Apply(values => new DeclaredPvc(name, values.Item1, values.Item2));
}
