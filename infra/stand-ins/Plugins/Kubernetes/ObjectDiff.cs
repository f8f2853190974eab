using System.Collections.Immutable;
using System.Text;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

internal sealed record FieldChange(ImmutableArray<object> Path, PropertyDiffKind Kind)
{
    public string Text => PropertyPath.Format(Path);
}

/// <summary>Finds the fields that differ between the old and the new declaration.</summary>
internal static class ObjectDiff
{
    // Set by the server. A program that repeats these fields, as after an import, doesn't mean a change.
    private static readonly ImmutableHashSet<string> s_readOnlyMetadata =
    [
        "creationTimestamp", "deletionGracePeriodSeconds", "deletionTimestamp", "generation", "managedFields",
        "resourceVersion", "selfLink", "uid",
    ];

    public static ImmutableArray<FieldChange> Changes(Bag old, Bag now)
    {
        var changes = ImmutableArray.CreateBuilder<FieldChange>();
        CompareMaps([], Declared(WithTexts(old, now)), Declared(now), changes);
        return changes.ToImmutable();
    }

    /// <summary>
    /// The official provider keeps the <c>stringData</c> of a Secret as <c>data</c>. With the same content it is the
    /// same Secret, so it is compared in the field of the new declaration.
    /// </summary>
    private static Bag WithTexts(Bag old, Bag now)
    {
        if (now.Text("kind") != "Secret")
            return old;
        var (data, texts) = (ObjectName.Map(old, "data"), ObjectName.Map(old, "stringData"));
        foreach (var key in ObjectName.Map(now, "stringData").Keys.Where(key => !texts.ContainsKey(key)))
        {
            if (data.Text(key) is not { } encoded)
                continue;
            texts = texts.SetItem(key, new(Encoding.UTF8.GetString(Convert.FromBase64String(encoded))));
            data = data.Remove(key);
        }

        return old.SetItem("data", new(data)).SetItem("stringData", new(texts));
    }

    private static Bag Declared(Bag inputs)
    {
        // Status isn't declared: the server ignores it in an apply.
        inputs = inputs.Remove("status")
            .RemoveRange(inputs.Keys.Where(k => k.StartsWith("__", StringComparison.Ordinal)));
        return inputs.TryGetValue("metadata", out var metadata) && metadata.TryGetMap(out var fields)
            ? inputs.SetItem("metadata", new PropertyValue(fields.RemoveRange(s_readOnlyMetadata)))
            : inputs;
    }

    private static void CompareMaps(
        ImmutableArray<object> path, Bag old, Bag now, ImmutableArray<FieldChange>.Builder changes)
    {
        foreach (var key in old.Keys.Union(now.Keys).Order(StringComparer.Ordinal))
            Compare(path.Add(key), old.GetValueOrDefault(key), now.GetValueOrDefault(key), changes);
    }

    private static void Compare(
        ImmutableArray<object> path, PropertyValue? old, PropertyValue? now,
        ImmutableArray<FieldChange>.Builder changes)
    {
        old = IsAbsent(old) ? null : old;
        now = IsAbsent(now) ? null : now;
        if (old is null && now is null)
            return;

        // A missing map counts as an empty one, so that changes are reported for single fields, to which the replace
        // rules apply.
        var oldFields = old is null ? Bag.Empty : null;
        var nowFields = now is null ? Bag.Empty : null;
        if ((oldFields is not null || old!.TryGetMap(out oldFields))
            && (nowFields is not null || now!.TryGetMap(out nowFields)))
        {
            CompareMaps(path, oldFields!, nowFields!, changes);
            return;
        }

        if (old is not null && now is not null && old.TryGetArray(out var oldItems)
            && now.TryGetArray(out var nowItems))
        {
            for (var i = 0; i < Math.Max(oldItems.Length, nowItems.Length); i++)
            {
                Compare(
                    path.Add(i), i < oldItems.Length ? oldItems[i] : null, i < nowItems.Length ? nowItems[i] : null,
                    changes);
            }

            return;
        }

        if (!Properties.SameData(old, now) && !Quantities.AreSame(path, old, now))
        {
            changes.Add(new(path, old is null ? PropertyDiffKind.Add
                : now is null ? PropertyDiffKind.Delete : PropertyDiffKind.Update));
        }
    }

    /// <summary>The official provider drops empty lists before it compares.</summary>
    private static bool IsAbsent(PropertyValue? value) =>
        value is null || value.IsNull || (value.TryGetArray(out var items) && items.IsEmpty);
}
