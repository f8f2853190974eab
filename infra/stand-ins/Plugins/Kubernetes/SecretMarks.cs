using System.Collections.Immutable;
using Pulumi.Experimental;
using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>Marks secrets in the API server's answers. As in the official provider, annotations stay clear.</summary>
internal static class SecretMarks
{
    private static readonly ImmutableArray<string> s_secretFields = ["data", "stringData"];

    /// <summary>
    /// Marks everything in <paramref name="live"/> that is secret in <paramref name="inputs"/>, and always the values
    /// of a Secret.
    /// </summary>
    public static Bag Mark(Bag live, Bag inputs)
    {
        var marked = MarkLike(live, inputs);
        if (live.Text("kind") != "Secret")
            return marked;
        foreach (var field in s_secretFields.Where(marked.ContainsKey))
            marked = marked.SetItem(field, marked[field].WithSecret(true));
        return marked;
    }

    public static bool HasSecret(PropertyValue value) =>
        value.IsSecret
        || (value.TryGetMap(out var fields) && fields.Values.Any(HasSecret))
        || (value.TryGetArray(out var items) && items.Any(HasSecret));

    private static Bag MarkLike(Bag values, Bag model)
    {
        foreach (var (key, like) in model)
        {
            if (!values.TryGetValue(key, out var value) || !HasSecret(like))
                continue;

            // A list with any secret is secret as a whole, because servers reorder lists.
            var inner = !like.IsSecret && like.TryGetMap(out var modelFields) && value.TryGetMap(out var fields)
                ? new PropertyValue(MarkLike(fields, modelFields))
                : value.WithSecret(true);
            values = values.SetItem(key, inner);
        }

        return values;
    }
}
