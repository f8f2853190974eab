using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;
using RedisInfra.Model.Shared;

namespace RedisInfra.Components;

/// <summary>
/// Checks in a preview whether the Kubernetes cluster has what a component needs, and refuses the component otherwise.
/// All objects of the component depend on it. It checks only what has changed since the last <c>up</c>. During
/// <c>up</c> it creates the namespace if that is declared. Every component declares one.
/// </summary>
internal sealed class Preflight(string name, Preflight.Args args, CustomResourceOptions options)
    : RedisInfraResource<Preflight, Preflight.Args>(name, args, options)
{
    /// <summary>The node labels over which an even spread of Sentinels can be required. A preview knows them.</summary>
    [Output("requirableKeys")]
    public Output<ImmutableArray<string>> RequirableKeys { get; private set; } = null!;

    /// <summary>The same for the members of a shard, a Sentinel set or an ensemble.</summary>
    [Output("memberKeys")]
    public Output<ImmutableArray<string>> MemberKeys { get; private set; } = null!;

    /// <summary>The input record that was last checked. It is outdated if the run has left this resource out.</summary>
    [Output(SpecJson.InputName)]
    public Output<JsonElement> CheckedSpec { get; private set; } = null!;

    internal sealed class Args : ResourceArgs
    {
        [Input(SpecJson.InputName, required: true)]
        public required Input<PreflightArgs> Spec { get; init; }

        [Input("kubernetes", required: true)]
        public required Input<KubernetesTargetArgs> Kubernetes { get; init; }

        /// <summary>The component's objects.</summary>
        [Input(Model.Health.Declared.Declaration.InputName)]
        public InputJson? Declaration { get; set; }

        /// <summary>The resource of each object.</summary>
        [Input(Model.Preflight.Owner.InputName)]
        public InputJson? Owners { get; set; }

        /// <summary>The consent to revert changes from outside although that loses writes.</summary>
        [Input("allowDataLoss")]
        public Input<string>? AllowDataLoss { get; set; }

        /// <summary>Set by the provider, so that other nodes cause an update. The output repeats it.</summary>
        [Input("requirableKeys")]
        public InputList<string>? RequirableKeys { get; }

        /// <inheritdoc cref="RequirableKeys"/>
        [Input("memberKeys")]
        public InputList<string>? MemberKeys { get; }

        /// <summary>Set by the provider's check: the StatefulSets that the deployment had earlier.</summary>
        [Input("formerSets")]
        public InputList<string>? FormerSets { get; }

        /// <summary>Set by the provider: a counter that forces an update after a check without an answer.</summary>
        [Input("forcedUpdate")]
        public Input<int>? ForcedUpdate { get; }
    }
}
