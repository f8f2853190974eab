using System.Collections.Immutable;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;

namespace RedisInfra.Provider.Shared;

/// <summary>Helpers for property values.</summary>
internal static class PropertyValues
{
    /// <summary>Whether something in it isn't known yet.</summary>
    public static bool HasUnknown(PropertyValue value)
    {
        if (value.IsComputed)
            return true;
        if (value.TryGetArray(out var items))
            return items.Any(HasUnknown);
        return value.TryGetMap(out var map) && map.Values.Any(HasUnknown);
    }

    /// <summary>Whether it is a secret, or something in it is.</summary>
    public static bool HasSecret(PropertyValue value) => value.IsSecret
        || (value.TryGetArray(out var items) && items.Any(HasSecret))
        || (value.TryGetMap(out var map) && map.Values.Any(HasSecret));

    /// <summary>
    /// Whether two values are equal. Secrecy and dependencies don't count, and null equals an absent value.
    /// </summary>
    public static bool Same(PropertyValue? a, PropertyValue? b)
    {
        if (a is null || a.IsNull)
            return b is null || b.IsNull;
        if (b is null || a.Type != b.Type || a.IsComputed)
            return false;
        if (a.TryGetArray(out var items) && b.TryGetArray(out var others))
            return items.Length == others.Length && items.Zip(others).All(pair => Same(pair.First, pair.Second));
        if (a.TryGetMap(out var map) && b.TryGetMap(out var other))
        {
            return map.Keys.Union(other.Keys).All(key =>
                Same(map.GetValueOrDefault(key), other.GetValueOrDefault(key)));
        }

        return Plain(a).Equals(Plain(b));
    }

    /// <summary>The names of the inputs that differ, without the engine's own.</summary>
    public static List<string> Changes(PropertyBag old, PropertyBag desired) =>
    [
        .. old.Keys.Union(desired.Keys)
            .Where(name => !name.StartsWith("__", StringComparison.Ordinal)
                && !Same(old.GetValueOrDefault(name), desired.GetValueOrDefault(name)))
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>
    /// Any changed input causes an update. A change of the namespace or of the input that <paramref name="identity"/>
    /// names causes a replacement, but only once the new value is known.
    /// </summary>
    public static DiffResponse Difference(PropertyBag old, PropertyBag desired, string? identity = null)
    {
        var changed = Changes(old, desired);
        var replaces = new List<string>();
        if (identity is not null && changed.Contains(identity) && desired.Find(identity) is not { IsComputed: true })
            replaces.Add(identity);
        if (!SameNamespace(old, desired))
            replaces.Add("kubernetes");
        return new DiffResponse { Changes = changed.Count > 0, Diffs = changed, Replaces = replaces };
    }

    /// <summary>Whether both inputs <c>kubernetes</c> have the same namespace, as far as is known.</summary>
    public static bool SameNamespace(PropertyBag old, PropertyBag desired) =>
        Namespace(desired) is { IsComputed: true } || Same(Namespace(old), Namespace(desired));

    /// <summary>The property's value, or null when it is absent or null.</summary>
    public static PropertyValue? Find(this PropertyBag bag, string name) =>
        bag.TryGetValue(name, out var value) && !value.IsNull ? value : null;

    /// <summary>The property's string; null if it is absent or not known yet. Any other value throws.</summary>
    public static string? Text(this PropertyBag bag, string name) => bag.Read<string>(name);

    public static PropertyValue List(IEnumerable<PropertyValue> items) => new([.. items]);

    public static PropertyValue Texts(IEnumerable<string> items) => List(items.Select(item => new PropertyValue(item)));

    public static PropertyValue Map(params IEnumerable<(string Name, PropertyValue Value)> entries) =>
        new(entries.ToImmutableDictionary(entry => entry.Name, entry => entry.Value));

    private static PropertyValue? Namespace(PropertyBag bag)
    {
        // While the whole input is unknown, its namespace is unknown, too.
        var kubernetes = bag.Find("kubernetes");
        return kubernetes is not null && kubernetes.TryGetMap(out var map) ? map.Find("namespace") : kubernetes;
    }

    private static PropertyValue Plain(PropertyValue value) =>
        value.WithSecret(false).WithDependencies([]);
}
