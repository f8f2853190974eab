using System.Collections.Immutable;
using System.Text.Json.Nodes;

namespace RedisInfra.Model.Monitoring;

/// <summary>Objects of kinds that not every Kubernetes cluster serves: the Prometheus operator's kinds.</summary>
/// <param name="Component">The name of the component in messages.</param>
/// <param name="Objects">The manifests, each with a name and a namespace.</param>
/// <param name="IsRequired">Whether a Kubernetes cluster that doesn't serve all of their kinds is refused.</param>
public sealed record MonitoringObjectsSpec(string Component, ImmutableArray<JsonObject> Objects, bool IsRequired);
