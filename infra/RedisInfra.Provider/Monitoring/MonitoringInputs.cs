using System.Collections.Immutable;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Monitoring;

/// <summary>The inputs of a MonitoringObjects.</summary>
/// <param name="Component">The component that the objects belong to, for messages.</param>
/// <param name="Kubernetes">The cluster.</param>
/// <param name="Objects">The declared objects.</param>
/// <param name="IsRequired">Whether a cluster that doesn't serve all of their kinds is refused.</param>
/// <param name="Served">The kinds that the check found served; null when it couldn't ask.</param>
internal sealed record MonitoringInputs(
    string Component, KubernetesSettings Kubernetes, ImmutableArray<ObjectText> Objects, bool IsRequired,
    ImmutableArray<string>? Served) : IInputs<MonitoringInputs>
{
    public const string ServedName = "served";

    /// <summary>The component in messages.</summary>
    public string Where => $"monitoring of \"{Component}\"";

    public string Id => $"{Kubernetes.Namespace}/{Component}";

    /// <summary>The declared kinds, one object each.</summary>
    public IEnumerable<ObjectText> Kinds => Objects.DistinctBy(value => value.ServedAs);

    /// <summary>The objects that were created, as far as <see cref="Served"/> is known.</summary>
    public IEnumerable<ObjectText> Made => Objects.Where(value => Served?.Contains(value.ServedAs) is true);

    public static MonitoringInputs? Read(InputReader reader)
    {
        var component = reader.Text("component");
        var kubernetes = KubernetesSettings.Read(reader);
        var required = reader.Flag("required") ?? false;
        var objects = reader.Texts("objects").Select(ObjectText.Read).ToImmutableArray();
        if (objects.Any(value => value is null))
        {
            reader.Fail(
                "objects", "RI3103",
                "each must be JSON of an object with apiVersion, kind, metadata.name and metadata.namespace");
        }

        ImmutableArray<string>? served = reader.Has(ServedName) ? reader.Texts(ServedName) : null;
        return !reader.IsComplete ? null : new MonitoringInputs(
            component!, kubernetes!, [.. objects.OfType<ObjectText>()], required, served);
    }
}
