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
/// The inputs of a component as JSON, for the reader of stack files. JSON can't say that a value is unknown, is secret
/// or comes from a resource, so that is kept by path, and given back to the arguments that are Pulumi inputs.
/// </summary>
internal sealed class ComponentInputs
{
    /// <summary>The innermost values that are unknown, secret or from a resource, until an input takes them.</summary>
    private readonly Dictionary<string, PropertyValue> _marked = [];
    private readonly List<string> _secrets = [];

    public ComponentInputs(string root, PropertyBag inputs) =>
        Json = JsonSerializer.SerializeToElement(ToJson(root, new PropertyValue(inputs), PropertyValue.Null));

    /// <summary>The values. An unknown one is null.</summary>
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
        object? known = null;
        if (!values.Exists(value => value.IsComputed) && (known = read()) is null)
            return null;
        return typeof(ComponentInputs).GetMethod(wrapper, BindingFlags.NonPublic | BindingFlags.Static)!
            .MakeGenericMethod(type.GenericTypeArguments).Invoke(null, [OutputValues.Like(values), known]);
    }

    /// <summary>The resources that plain arguments came from. The component waits for them.</summary>
    public async Task<Resource[]> SourcesOfPlainValuesAsync() =>
        [.. await OutputUtilities.GetDependenciesAsync(OutputValues.Like(_marked.Values))];

    /// <summary>Adds errors for plain arguments that are unknown or secret, and hides secrets.</summary>
    /// <param name="subject">The component in messages.</param>
    /// <param name="found">The reader's errors. Each has a path as its argument.</param>
    public List<Diagnostic> Review(string subject, IEnumerable<Diagnostic> found)
    {
        var errors = found.ToList();
        foreach (var (path, value) in _marked.OrderBy(entry => entry.Key, StringComparer.Ordinal))
        {
            if (errors.Exists(error => error.Is(StackFileErrors.UnknownKey) && IsIn(path, error.Argument!)))
                continue;
            if (value.IsComputed)
            {
                // The reader has seen null there.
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

    private static string? WrapperOf(Type type) => !type.IsGenericType ? null : type.GetGenericTypeDefinition() switch
    {
        var kind when kind == typeof(Input<>) => nameof(One),
        var kind when kind == typeof(InputList<>) => nameof(List),
        var kind when kind == typeof(InputMap<>) => nameof(Map),
        _ => null,
    };

    private static Input<T> One<T>(Output<string> like, Input<T> known) => like.Apply(_ => known.ToOutput());

    private static InputList<T> List<T>(Output<string> like, InputList<T> known) => like.Apply(_ => known.ToOutput());

    private static InputMap<T> Map<T>(Output<string> like, InputMap<T> known) => like.Apply(_ => known.ToOutput());

    private string Hide(string text) => _secrets.OrderByDescending(secret => secret.Length)
        .Aggregate(text, (shown, secret) => shown.Replace(secret, "[secret]", StringComparison.Ordinal));

    /// <summary>A value is secret if the one around it is, and has the dependencies of that one too.</summary>
    private JsonNode? ToJson(string path, PropertyValue value, PropertyValue outer)
    {
        value = value.WithSecret(value.IsSecret || outer.IsSecret)
            .WithDependencies(value.Dependencies.Union(outer.Dependencies));
        if (value.TryGetMap(out var map))
        {
            // Programs send null for what they don't set, and the engine adds keys such as __defaults.
            return new JsonObject(
                from entry in map.OrderBy(entry => entry.Key, StringComparer.Ordinal)
                where !entry.Value.IsNull && !entry.Key.StartsWith("__", StringComparison.Ordinal)
                select KeyValuePair.Create(entry.Key, ToJson($"{path}.{entry.Key}", entry.Value, value)));
        }

        if (value.TryGetArray(out var items))
            return new JsonArray([.. items.Select((item, index) => ToJson($"{path}[{index}]", item, value))]);
        if (value.IsComputed || value.IsSecret || !value.Dependencies.IsEmpty)
            _marked[path] = value;
        if (!value.TryGetString(out var text))
            return value.TryGetNumber(out var number) ? number : value.TryGetBool(out var flag) ? flag : null;
        // Hiding a shorter text would also change ordinary words.
        if (value.IsSecret && text.Length > 3)
            _secrets.Add(text);
        return text;
    }
}
