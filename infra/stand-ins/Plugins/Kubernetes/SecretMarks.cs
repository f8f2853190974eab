using System.Collections.Immutable;
using Pulumi.Experimental;
using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>Marks secrets in the API server's answers, so that no state file has a Secret in clear.</summary>
internal static class SecretMarks
{
    private static readonly ImmutableArray<string> s_secretFields = ["data", "stringData"];

    /// <summary>The annotation into which kubectl apply copies the whole manifest, including values.</summary>
    private const string LastApplied = "kubectl.kubernetes.io/last-applied-configuration";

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
        return MarkLastApplied(marked);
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

    private static Bag MarkLastApplied(Bag live)
    {
        if (!live.TryGetValue("metadata", out var metadata) || !metadata.TryGetMap(out var fields)
            || !fields.TryGetValue("annotations", out var annotations) || !annotations.TryGetMap(out var notes)
            || !notes.TryGetValue(LastApplied, out var applied))
        {
            return live;
        }

        notes = notes.SetItem(LastApplied, applied.WithSecret(true));
        fields = fields.SetItem("annotations", new PropertyValue(notes));
        return live.SetItem("metadata", new PropertyValue(fields));
    }
}
