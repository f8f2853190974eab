using Pulumi;
using RedisInfra.Model.Storage;

namespace RedisInfra.Components;

/// <summary>
/// The PVCs of a workload. When a larger size is declared, it enlarges them without a restart of the pods, and waits
/// until the volumes have the new size. Then it deletes the StatefulSet without its pods, because a PVC template can't
/// change: the new StatefulSet adopts the running pods. A single server has no template, so this resource also creates
/// and deletes its PVC. The Kubernetes provider would refuse a PVC that an earlier deployment has kept.
/// </summary>
internal sealed class Volumes(string name, SpecArgs<VolumesSpec> args, CustomResourceOptions options)
    : RedisInfraResource<Volumes, SpecArgs<VolumesSpec>>(name, args, options);
