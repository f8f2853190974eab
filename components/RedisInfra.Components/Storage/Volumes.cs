using Pulumi;
using RedisInfra.Model.Storage;

namespace RedisInfra.Components;

/// <summary>
/// The pods and the PVCs of a workload with data. Pulumi deletes a StatefulSet without its pods, and then this
/// resource, which deletes the pods if they are released. When a larger size is declared, it enlarges the PVCs while
/// the pods run, and deletes the StatefulSet, because a PVC template can't change: the new StatefulSet adopts the
/// running pods. A single server has no template, so a second resource of this type creates and deletes its PVC. The
/// Kubernetes provider would refuse a PVC that an earlier deployment has kept.
/// </summary>
internal sealed class Volumes(string name, SpecArgs<VolumesSpec> args, CustomResourceOptions options)
    : RedisInfraResource<Volumes, SpecArgs<VolumesSpec>>(name, args, options);
