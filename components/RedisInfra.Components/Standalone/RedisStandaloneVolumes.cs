using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Storage;

namespace RedisInfra.Components;

/// <summary>
/// Declares the storage: a PVC, an NFS export with its PVC, or a folder of the pod. The PVC is a separate object
/// and not the template of a StatefulSet, because a Deployment has no templates.
/// </summary>
internal static class RedisStandaloneVolumes
{
    /// <summary>The resources that must exist before the pod.</summary>
    public static IReadOnlyList<Resource> Create(RedisStandaloneScope scope)
    {
        var labels = Labels.Create(scope.Name, "volume");
        return scope.Spec.Storage switch
        {
            DataStorage.Nfs nfs => NfsExport.Create(
                scope, nfs, NfsPair.Shared("", scope.Spec.PvcName, labels) with { Member = scope.Spec.Folder }),
            DataStorage.Claims storage => [DeclarePvc(scope, storage, labels)],
            _ => [],
        };
    }

    public static VolumeArgs PodVolume(RedisStandaloneScope scope) =>
        scope.Spec.Storage is DataStorage.Ephemeral ephemeral
            ? VolumeBuilder.Folder(VolumeBuilder.DataVolume, ephemeral)
            : VolumeBuilder.FromPvc(VolumeBuilder.DataVolume, scope.Spec.PvcName);

    /// <summary>The mount of the server's folder, or of the whole volume if only this server uses it.</summary>
    public static VolumeMountArgs Mount(RedisStandaloneScope scope)
    {
        var mount = new VolumeMountArgs { Name = VolumeBuilder.DataVolume, MountPath = "/data" };
        if (scope.Spec.Storage is not (DataStorage.Ephemeral or DataStorage.Nfs { ExportPerMember: true }))
            mount.SubPath = scope.Spec.Folder;
        return mount;
    }

    private static Volumes DeclarePvc(
        RedisStandaloneScope scope, DataStorage.Claims storage, Dictionary<string, string> labels)
    {
        var spec = GrowingVolumes.ToDeclaredPvc(scope.Spec.PvcName, storage)
            .Apply(pvc => new VolumesSpec(scope.Name, Pods: [], [pvc]) { Labels = labels });
        var args = new SpecArgs<VolumesSpec>(spec) { Kubernetes = VolumeBuilder.Access(scope, labels, storage) };
        return new Volumes(scope.ChildName("volumes"), args, scope.ProtectedChild());
    }
}
