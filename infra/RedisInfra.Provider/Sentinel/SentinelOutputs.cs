using Pulumi.Experimental;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;

namespace RedisInfra.Provider.Sentinel;

/// <summary>The outputs that a Sentinel set's Topology has in addition to its inputs.</summary>
internal static class SentinelOutputs
{
    /// <summary>All outputs, with the values that every successful create or update gives them.</summary>
    public static IEnumerable<(string Name, PropertyValue Value)> Expect()
    {
        yield return ("state", new PropertyValue("ok"));
        yield return ("master", PropertyValue.Computed);
    }

    /// <summary>Adds the outputs that describe the observed set.</summary>
    public static void AddObserved(
        Dictionary<string, PropertyValue> outputs, DeclaredSet set, ObservedSet observed, string state)
    {
        outputs["state"] = new PropertyValue(state);
        outputs["master"] = new PropertyValue(observed.Master is { } master ? set.NameOf(master.Endpoint) : "");
    }
}
