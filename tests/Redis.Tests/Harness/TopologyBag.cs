using System.Collections.Immutable;
using Pulumi.Experimental;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;

namespace Redis.Tests.Harness;

/// <summary>The inputs of a Drain or a Topology whose servers are reached directly.</summary>
internal static class TopologyBag
{
    public static ImmutableDictionary<string, PropertyValue> Create<TSpec>(TSpec spec, string? password = null)
        where TSpec : ITopologySpec<TSpec>
    {
        var bag = ImmutableDictionary<string, PropertyValue>.Empty
            .Add("kind", new PropertyValue(TSpec.Kind))
            .Add(SpecJson.InputName, InputValues.Write(spec));
        return password is null ? bag : bag.Add("password", new PropertyValue(password).WithSecret(true));
    }
}
