using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Objects of kinds that not every Kubernetes cluster supports, such as those of the Prometheus operator. They are
/// created if the kind is supported; otherwise the preview says so.
/// </summary>
internal sealed class MonitoringObjects(string name, MonitoringObjectsArgs args, CustomResourceOptions? options = null)
    : RedisInfraResource<MonitoringObjects, MonitoringObjectsArgs>(name, args, options)
{
    /// <summary>
    /// The kinds that the Kubernetes cluster supports, as "apiVersion/kind". Objects of these kinds were created.
    /// </summary>
    [Output("served")]
    public Output<ImmutableArray<string>> Served { get; private set; } = null!;
}
