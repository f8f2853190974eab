using System.Text.Json.Nodes;

namespace RedisInfra.Model.Health.Observed;

/// <summary>A field manager other than Pulumi and our provider that owns fields in the spec of an object.</summary>
/// <param name="Manager">Its name, such as "kubectl-edit".</param>
/// <param name="SpecFields">What it owns of the spec, in Kubernetes' format FieldsV1.</param>
public sealed record ObservedEditor(string Manager, JsonObject SpecFields)
{
    /// <summary>
    /// Whether it has written the whole object, as Helm or a restore does. It then also owns the defaults of the API
    /// server, and what webhooks had added to the original.
    /// </summary>
    public bool WroteWholeObject { get; init; }
}
