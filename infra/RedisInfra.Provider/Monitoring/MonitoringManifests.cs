using System.Collections.Immutable;
using RedisInfra.Model.Monitoring;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Monitoring;

/// <summary>The objects that the inputs of MonitoringObjects declare.</summary>
internal static class MonitoringManifests
{
    /// <summary>
    /// The name of the input in which the check lists the kinds that the API server serves. The input is absent if no
    /// check has reached the API server.
    /// </summary>
    public const string ServedName = "served";

    extension(Inputs<MonitoringObjectsSpec> inputs)
    {
        /// <summary>The name of the component in messages.</summary>
        public string Where => $"monitoring of \"{inputs.Spec.Component}\"";

        public ImmutableArray<KubeObjectRef> Objects => [.. inputs.Spec.Objects.Select(KubeObjectRef.FromManifest)];

        /// <summary>The declared kinds, one object each.</summary>
        public IEnumerable<KubeObjectRef> Kinds => inputs.Objects.DistinctBy(manifest => manifest.ServedAs);

        /// <summary>The objects that were created, as far as the served kinds are known.</summary>
        public IEnumerable<KubeObjectRef> CreatedObjects
        {
            get
            {
                var served = inputs.Find<HashSet<string>>(ServedName) ?? [];
                return inputs.Objects.Where(manifest => served.Contains(manifest.ServedAs));
            }
        }
    }
}
