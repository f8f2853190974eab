using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;
using RedisInfra.Model.Shared;

namespace RedisInfra.Components;

/// <summary>
/// Runs before the workloads change. It moves keys, master roles and votes away from the servers that are no longer
/// declared. The workloads take their sizes from <see cref="SafePods"/>, so no pod is deleted too early.
/// </summary>
internal sealed class Drain(string name, TopologyArgs args, CustomResourceOptions? options = null)
    : RedisInfraResource<Drain, TopologyArgs>(name, args, options)
{
    /// <summary>The names of the pods that must stay. All other pods have been drained.</summary>
    [Output("safePods")]
    public Output<ImmutableArray<string>> SafePods { get; private set; } = null!;

    /// <summary>
    /// For a pool, the id of the last change of its ring. Consent codes depend on it, so they allow no later change.
    /// </summary>
    [Output("lastChangeId")]
    public Output<string> LastChangeId { get; private set; } = null!;

    /// <summary>The input record after the provider's check, which assigns the members of a cluster to shards.
    /// </summary>
    [Output(SpecJson.InputName)]
    public Output<JsonElement> CheckedSpec { get; private set; } = null!;

    /// <summary>The <see cref="CheckedSpec"/>. In unit tests of a program, the drain may have no outputs.</summary>
    public Output<TSpec> SpecOr<TSpec>(Input<TSpec> declared) => CheckedSpec.Apply(json =>
        json.ValueKind == JsonValueKind.Object
            ? Output.Create(SpecJson.Read<TSpec>(JsonSerializer.SerializeToNode(json)))
            : declared.ToOutput());
}
