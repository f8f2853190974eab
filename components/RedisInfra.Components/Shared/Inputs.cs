using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Contract.Rollout;

namespace RedisInfra.Components;

/// <summary>Conversions of inputs.</summary>
internal static class Inputs
{
    /// <summary>The map as one string, sorted by key; empty if the map is null.</summary>
    public static Output<string> Text(InputMap<string>? map) => map is null ? Output.Create("") : map.Apply(values =>
        string.Join('\n', values
            .OrderBy(pair => pair.Key, StringComparer.Ordinal)
            .Select(pair => $"{pair.Key}={pair.Value}")));

    /// <summary>The value as a string; empty if it isn't set.</summary>
    public static Output<string> Text<T>(Input<T>? input) =>
        input is null ? Output.Create("") : input.Apply(value => value?.ToString() ?? "");

    /// <summary>A map of plain values.</summary>
    public static InputMap<string> Map(IEnumerable<KeyValuePair<string, string>> values) =>
        values.ToImmutableDictionary(StringComparer.Ordinal);

    /// <summary>The consent to losses, as the provider reads it; null if there is none.</summary>
    public static string? AllowedLosses(IEnumerable<string> codes, bool isCache = false)
    {
        var words = isCache ? codes.Append(Consent.Always) : codes;
        return words.Any() ? string.Join(',', words) : null;
    }

    /// <summary>
    /// Parses an amount. A malformed amount counts as zero, because an exception would hide the refusal by
    /// <see cref="ValueRules"/>, which keeps all objects from being created.
    /// </summary>
    public static Input<Quantity> AsQuantity(this Input<string> amount) =>
        amount.Apply(text => Quantity.TryParse(text, out var quantity) ? quantity : Quantity.Parse("0"));

    /// <summary>The quantity for Kubernetes. The same amount always gives the same string.</summary>
    public static Input<string>? Text(Input<Quantity>? quantity)
    {
        if (quantity is null)
            return null;
        return quantity.Apply(value => value.ToCanonicalString());
    }

    /// <summary>The value for an output of a component; null if there is none.</summary>
    public static Output<string?> OrNull(Output<string>? value) =>
        value?.Apply(string? (text) => text) ?? Output.Create<string?>(default(string));

    public static Input<string>? Optional(string? text)
    {
        if (text is null)
            return null;
        return text;
    }

    public static Input<int>? Optional(int? number) => number is { } value ? value : (Input<int>?)null;

    /// <summary>The value, which also depends on the resources of <paramref name="other"/>.</summary>
    public static Output<T> After<T, TOther>(this Output<T> value, Output<TOther> other) =>
        Output.Tuple(value, other).Apply(pair => pair.Item1);

    /// <summary>Waits for the value. Returns null if it isn't set or isn't known yet.</summary>
    public static async Task<T?> KnownAsync<T>(Input<T>? input) where T : class
    {
        if (input is null)
            return null;
        var output = input.ToOutput();
        return await OutputUtilities.GetIsKnownAsync(output).ConfigureAwait(false)
            ? await OutputUtilities.GetValueAsync(output).ConfigureAwait(false)
            : null;
    }

    /// <summary>Does the same as <see cref="KnownAsync{T}"/> for value types.</summary>
    public static async Task<T?> KnownValueAsync<T>(Input<T>? input) where T : struct
    {
        if (input is null)
            return null;
        var output = input.ToOutput();
        return await OutputUtilities.GetIsKnownAsync(output).ConfigureAwait(false)
            ? await OutputUtilities.GetValueAsync(output).ConfigureAwait(false)
            : null;
    }

    /// <summary>Whether the value is an output of a resource.</summary>
    public static async Task<bool> HasSourceAsync(Input<string> input) =>
        !(await OutputUtilities.GetDependenciesAsync(input.ToOutput()).ConfigureAwait(false)).IsEmpty;

    /// <summary>
    /// A shallow copy of arguments. A component reads some of them later, when the program may have changed its object.
    /// </summary>
    public static T Copy<T>(T args) where T : ResourceArgs => (T)Clone(args);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = nameof(MemberwiseClone))]
    private static extern object Clone(object value);
}
