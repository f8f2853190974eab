using System.Collections.Immutable;
using RedisInfra.Contract.Rollout;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using Args = RedisInfra.Components.Rollout.Args;

namespace RedisInfra.Provider.Rollout;

/// <summary>The StatefulSets that the inputs of a Rollout declare.</summary>
internal static class RolloutWorkloads
{
    extension(SpecInputs<RolloutSpec> inputs)
    {
        /// <summary>The digest of each pod template, by its StatefulSet. A preview may not know all of them.</summary>
        public Dictionary<string, string> Digests =>
            inputs.Bag.ReadKnown<Dictionary<string, string>>(nameof(Args.Workloads)) ?? [];

        /// <summary>The StatefulSets whose pod template is known, in the order in which their pods restart.</summary>
        public ImmutableArray<string> Workloads => [.. inputs.Spec.Workloads.Where(inputs.Digests.ContainsKey)];

        /// <summary>Whether the user has accepted that the restarts lose keys.</summary>
        public bool AllowsLoss => inputs.Find<bool>(nameof(Args.AllowsLoss));

        /// <summary>The UIDs of the pods whose restart the data check has foreseen.</summary>
        public string[] CheckedPods => inputs.Find<string[]>(nameof(Args.CheckedPods)) ?? [];

        /// <summary>The id of the change that the data check has seen.</summary>
        public string ChangeId => inputs.Find<string>(nameof(Args.ChangeId)) ?? "";

        /// <summary>The generation with which Pulumi has left each StatefulSet, as far as it is known.</summary>
        public Dictionary<string, long> AppliedGenerations =>
            inputs.Bag.ReadKnown<Dictionary<string, long>>(nameof(Args.Generations)) ?? [];

        /// <summary>Whether a consent applies to the pod with this UID.</summary>
        public bool IsChecked(string uid) => inputs.CheckedPods.Intersect([uid, Consent.Always]).Any();
    }
}
