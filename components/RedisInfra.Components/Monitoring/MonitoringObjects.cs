using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi;
using RedisInfra.Model.Monitoring;

namespace RedisInfra.Components;

/// <summary>
/// Objects of kinds that not every Kubernetes cluster supports, such as the Prometheus operator's kinds. They are
/// created if the kind is supported; otherwise the preview says so.
/// </summary>
internal sealed class MonitoringObjects(string name, MonitoringObjects.Args args, CustomResourceOptions options)
    : RedisInfraResource<MonitoringObjects, MonitoringObjects.Args>(name, args, options)
{
    /// <summary>
    /// The kinds that the Kubernetes cluster supports, as "apiVersion/kind". Objects of these kinds were created.
    /// </summary>
    [Output("served")]
    public Output<ImmutableArray<string>> Served { get; private set; } = null!;

    internal sealed class Args(Output<MonitoringObjectsSpec> spec)
        : SpecArgs<MonitoringObjectsSpec>(spec), IDeclaresObjects
    {
        /// <summary>Set by the provider: the kinds that the Kubernetes cluster serves.</summary>
        [Input("served")]
        public InputList<string>? Served { get; }

        public Output<ImmutableArray<ObjectId>>? Objects { get; } =
            spec.Apply(record => record.Objects.Select(IdOf).ToImmutableArray());

        private static ObjectId IdOf(JsonObject manifest) =>
            new($"{manifest["kind"]}", $"{manifest["metadata"]!["namespace"]}", $"{manifest["metadata"]!["name"]}");
    }
}
