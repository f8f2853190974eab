using Pulumi.Experimental;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;

namespace RedisInfra.Provider.Sentinel;

/// <summary>The outputs that a Sentinel set's Topology has in addition to its inputs.</summary>
internal static class SentinelOutputs
{
    /// <summary>All outputs, with the values that every successful create or update gives them.</summary>
    public static IEnumerable<(string Name, PropertyValue Value)> Expect(DeclaredSet? set)
    {
        yield return ("state", new PropertyValue("ok"));
        yield return ("master", PropertyValue.Computed);
        yield return ("replicas", set is null ? PropertyValue.Computed : new PropertyValue(set.Members.Length - 1));
    }

    /// <summary>Adds the outputs that describe the observed set.</summary>
    public static void AddObserved(
        Dictionary<string, PropertyValue> outputs, DeclaredSet set, ObservedSet observed, string state)
    {
        outputs["state"] = new PropertyValue(state);
        outputs["master"] = new PropertyValue(observed.Master is { } master ? set.NameOf(master.Endpoint) : "");
        outputs["replicas"] = new PropertyValue(observed.Master is null ? 0
            : observed.Answering.Count(server => server.IsReplicaOf(observed.Master)));
    }
}
