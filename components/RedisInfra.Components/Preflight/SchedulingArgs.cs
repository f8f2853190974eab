using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Preflight.Scheduling;
using RedisInfra.Model.Shared;

namespace RedisInfra.Components;

/// <summary>
/// What the pods of a workload ask of the scheduler, so that the preflight can check whether the nodes have room. The
/// rest of the pod template is left out, because it depends on resources that come after the preflight.
/// </summary>
internal sealed class SchedulingArgs : ResourceArgs
{
    /// <param name="name">The name of the workload.</param>
    /// <param name="pod">The spec of its pod template.</param>
    /// <param name="placement">The rules that spread its pods; null if there are none.</param>
    public SchedulingArgs(string name, PodSpecArgs pod, Placement? placement)
    {
        // Reading a list that isn't set would add an empty list to the workload.
        var copy = Inputs.Copy(pod);
        var parts = new PodSpecArgs
        {
            Containers = copy.Containers.Apply(RequestsOf),
            InitContainers = copy.InitContainers.Apply(RequestsOf),
            NodeSelector = copy.NodeSelector,
            Tolerations = copy.Tolerations,
        };
        if (pod.Affinity is { } affinity)
            parts.Affinity = affinity.Apply(rules => new AffinityArgs { NodeAffinity = rules.NodeAffinity });
        Name = name;
        Pod = parts;
        if (placement is null)
            return;

        Spreads = placement.RequiredSpreads.Apply(spreads => Output.All(spreads.Select(ToRule)));
        FollowsRequirableKeys = placement is { AllowsRequirableKeys: true, RequirableKeys: not null };
    }

    [Input("name")]
    public Input<string> Name { get; set; }

    [Input("pod")]
    public Input<PodSpecArgs> Pod { get; set; }

    /// <summary>Whether an old pod only stops after its replacement has started.</summary>
    [Input("surges")]
    public Input<bool>? Surges { get; set; }

    [Input("spreads")]
    public InputList<JsonElement>? Spreads { get; set; }

    /// <summary>Whether the pods must also be spread over the preflight's requirable keys.</summary>
    [Input("followsRequirableKeys")]
    public Input<bool>? FollowsRequirableKeys { get; set; }

    private static ImmutableArray<ContainerArgs> RequestsOf(ImmutableArray<ContainerArgs> containers) =>
    [
        .. containers.Select(container => new ContainerArgs
        {
            Name = container.Name,
            Resources = container.Resources,
            RestartPolicy = container.RestartPolicy,
        }),
    ];

    private static Output<JsonElement> ToRule(RequiredSpread spread) => Output
        .Tuple(spread.TopologyKey.ToOutput(), (spread.MaxSkew ?? 1).ToOutput())
        .Apply(values => SpecJson.Write(new SpreadRule(values.Item1, spread.IsEven ? values.Item2 : null)));
}
