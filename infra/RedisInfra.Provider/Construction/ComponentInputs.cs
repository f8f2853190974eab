using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Utilities;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Construction;

/// <summary>
/// The inputs of a component as JSON, for the reader of stack files. JSON can't express that a value is unknown, is
/// secret or depends on a resource. These marks are stored by path, and are applied again to the arguments that are
/// Pulumi inputs.
/// </summary>
internal sealed class ComponentInputs
{
    /// <summary>
    /// The leaf values that are unknown, secret or depend on a resource, by path. An entry is removed when it is read
    /// into a Pulumi input, so the remaining entries belong to plain arguments.
    /// </summary>
    private readonly Dictionary<string, PropertyValue> _marked = [];
    private readonly List<string> _secrets = [];

    public ComponentInputs(string root, PropertyBag inputs) =>
        Json = JsonSerializer.SerializeToElement(ToJson(root, new PropertyValue(inputs), PropertyValue.Null));

    /// <summary>The input values. An unknown value is null.</summary>
    public JsonElement Json { get; }

    /// <summary>Whether an argument of this type can be unknown or secret.</summary>
    public static bool IsInput(Type type) => WrapperOf(type) is not null;

    /// <summary>
    /// The argument at a path, which <paramref name="read"/> reads from the JSON. A list or a map is unknown or secret
    /// as a whole if a part of it is.
    /// </summary>
    public object? Read(string path, Type type, Func<object?> read)
    {
        var paths = _marked.Keys.Where(inner => IsIn(inner, path)).ToList();
        if (paths.Count == 0 || WrapperOf(type) is not { } wrapper)
            return read();
        var values = paths.ConvertAll(inner => _marked[inner]);
        paths.ForEach(inner => _marked.Remove(inner));
        var isUnknown = values.Exists(value => value.IsComputed);
        var known = isUnknown ? null : read();
        if (!isUnknown && known is null)
            return null;

        var wrap = typeof(ComponentInputs).GetMethod(wrapper, BindingFlags.NonPublic | BindingFlags.Static)!;
        return wrap.MakeGenericMethod(type.GenericTypeArguments).Invoke(null, [OutputValues.Like(values), known]);
    }

    /// <summary>The resources that plain arguments came from. The component waits for them.</summary>
    public async Task<Resource[]> SourcesOfPlainValuesAsync() =>
        [.. await OutputUtilities.GetDependenciesAsync(OutputValues.Like(_marked.Values))];

    /// <summary>Adds errors for plain arguments that are unknown or secret, and hides secrets.</summary>
    /// <param name="subject">The component in messages.</param>
    /// <param name="violations">The reader's errors. Each has a path as its argument.</param>
    public List<Diagnostic> Review(string subject, IEnumerable<Diagnostic> violations)
    {
        var errors = violations.ToList();
        foreach (var (path, value) in _marked.OrderBy(entry => entry.Key, StringComparer.Ordinal))
        {
            if (errors.Exists(error => error.Is(StackFileErrors.UnknownKey) && IsIn(path, error.Argument!)))
                continue;
            if (value.IsComputed)
            {
                // The reader saw null in place of the unknown value, so its errors about this path are misleading.
                errors.RemoveAll(error => error.Argument == path || IsItemOf(path, error.Argument!));
                var unknown = StackFileErrors.InputNotPlain.At(
                    subject, "The value isn't known before the deployment.", "It decides which resources exist.",
                    "Pass a plain value, not the output of a resource.");
                errors.Add(unknown with { Argument = path });
            }
            else if (value.IsSecret)
            {
                var secret = StackFileErrors.InputNotPlain.At(
                    subject, "The value is a secret.", "It would be stored and shown in clear text.",
                    "Pass a plain value. In a group or a list, mark only the secret values as secrets.");
                errors.Add(secret with { Argument = path });
            }
        }

        return errors.ConvertAll(
            error => error with { Text = Hide(error.Text), Cause = Hide(error.Cause), Remedy = Hide(error.Remedy) });
    }

    private static bool IsItemOf(string path, string list) =>
        path.StartsWith($"{list}[", StringComparison.Ordinal) && !path[list.Length..].Contains('.');

    private static bool IsIn(string inner, string outer) =>
        inner.StartsWith(outer, StringComparison.Ordinal) && inner.AsSpan(outer.Length) is [] or ['.' or '[', ..];

    /// <summary>The name of the method below that wraps a value of this type; null for a plain type.</summary>
    private static string? WrapperOf(Type type)
    {
        var definition = type.IsGenericType ? type.GetGenericTypeDefinition() : null;
        if (definition == typeof(Input<>))
            return nameof(WrapValue);
        if (definition == typeof(InputList<>))
            return nameof(WrapList);
        return definition == typeof(InputMap<>) ? nameof(WrapMap) : null;
    }

    // Apply gives the result the template's dependencies, and makes it unknown or secret if the template is.
    private static Input<T> WrapValue<T>(Output<string> template, Input<T> known) =>
        template.Apply(_ => known.ToOutput());

    private static InputList<T> WrapList<T>(Output<string> template, InputList<T> known) =>
        template.Apply(_ => known.ToOutput());

    private static InputMap<T> WrapMap<T>(Output<string> template, InputMap<T> known) =>
        template.Apply(_ => known.ToOutput());

    private string Hide(string text) => _secrets.OrderByDescending(secret => secret.Length)
        .Aggregate(text, (shown, secret) => shown.Replace(secret, "[secret]", StringComparison.Ordinal));

    /// <summary>A value is secret if its outer value is, and also has the outer value's dependencies.</summary>
    private JsonNode? ToJson(string path, PropertyValue value, PropertyValue outer)
    {
        value = value.WithSecret(value.IsSecret || outer.IsSecret)
            .WithDependencies(value.Dependencies.Union(outer.Dependencies));
        if (value.TryGetMap(out var map))
        {
            // Programs send null for what they don't set, and the engine adds keys such as __defaults.
            var json = new JsonObject();
            foreach (var (key, inner) in map.OrderBy(entry => entry.Key, StringComparer.Ordinal))
            {
                if (!inner.IsNull && !key.StartsWith("__", StringComparison.Ordinal))
                    json[key] = ToJson($"{path}.{key}", inner, value);
            }

            return json;
        }

        if (value.TryGetArray(out var items))
            return new JsonArray([.. items.Select((item, index) => ToJson($"{path}[{index}]", item, value))]);
        if (value.IsComputed || value.IsSecret || !value.Dependencies.IsEmpty)
            _marked[path] = value;
        if (value.TryGetNumber(out var number))
            return number;
        if (value.TryGetBool(out var flag))
            return flag;
        if (!value.TryGetString(out var text))
            return null;

        // Hiding a shorter string would also change ordinary words.
        if (value.IsSecret && text.Length > 3)
            _secrets.Add(text);
        return text;
    }
}
