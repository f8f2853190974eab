using Pulumi.Experimental;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Cluster;

/// <summary>The outputs that a cluster's Topology has in addition to its inputs.</summary>
internal static class TopologyOutputs
{
    /// <summary>All outputs, with the values that every successful create or update gives them.</summary>
    public static IEnumerable<(string Name, PropertyValue Value)> Expect()
    {
        yield return ("state", new PropertyValue("ok"));
        yield return ("nodes", PropertyValue.Computed);
        yield return ("adopted", PropertyValue.Computed);
    }

    /// <summary>Adds the outputs that describe the observed cluster.</summary>
    public static void AddObserved(
        Dictionary<string, PropertyValue> outputs, ObservedCluster observed, string state, bool adopted)
    {
        outputs["state"] = new PropertyValue(state);
        outputs["nodes"] = PropertyValues.List(observed.Live.Select(NodeOf));
        outputs["adopted"] = new PropertyValue(adopted);
    }

    private static PropertyValue NodeOf(NodeView.Live view) => PropertyValues.Map(
        ("name", new PropertyValue(view.Member.Name)),
        ("id", new PropertyValue(view.Self.Id.Value)),
        ("shard", new PropertyValue(view.Member.Shard)),
        ("role", new PropertyValue(view.Self.IsMaster ? "master" : "replica")));
}
