using System.Collections.Immutable;
using Pulumi.Experimental;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Cluster;

/// <summary>
/// The shards of the input <c>members</c> when the numbers in their names don't determine them (<c>keepsShards</c>).
/// Hosts may still be unknown.
/// </summary>
internal static class MemberPlaces
{
    /// <summary>
    /// The inputs with each member's shard: existing members keep theirs, and new ones get a free place.
    /// </summary>
    public static PropertyBag Keep(PropertyBag old, PropertyBag inputs)
    {
        if (!AreKept(inputs) || Find(old) is not { } stood || Find(inputs) is not { } declared)
            return inputs;
        inputs["members"].TryGetArray(out var items);
        var places = ShardPlaces.Keep(stood, declared);
        return inputs.SetItem("members", PropertyValues.List(items.Zip(places, Placed)));
    }

    /// <summary>Whether existing members keep their shards, whatever their names say.</summary>
    public static bool AreKept(PropertyBag inputs) =>
        inputs.Find("keepsShards") is { } value && value.TryGetBool(out var keeps) && keeps;

    /// <summary>The members' places; null when one is invalid or not known yet.</summary>
    public static ImmutableArray<ShardPlace>? Find(PropertyBag bag)
    {
        if (bag.Find("members") is not { } members || !members.TryGetArray(out var items))
            return null;
        var places = ImmutableArray.CreateBuilder<ShardPlace>();
        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (var item in items)
        {
            if (!item.TryGetMap(out var map) || map.Find("name") is not { } value
                || !value.TryGetString(out var name) || Whole(map.Find("shard")) is not { } shard
                || Whole(map.Find("index")) is not { } index || !names.Add(name))
            {
                return null;
            }

            places.Add(new ShardPlace(name, shard, index));
        }
        return places.ToImmutable();
    }

    private static PropertyValue Placed(PropertyValue item, ShardPlace place)
    {
        item.TryGetMap(out var map);
        return new PropertyValue(map!.SetItem("shard", new PropertyValue(place.Shard))
            .SetItem("index", new PropertyValue(place.Index)));
    }

    private static int? Whole(PropertyValue? value) =>
        value is not null && value.TryGetNumber(out var number) && number == Math.Floor(number) ? (int)number : null;
}
