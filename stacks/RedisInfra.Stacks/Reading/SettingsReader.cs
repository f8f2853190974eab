using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using RedisInfra.Components;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Shared;

namespace RedisInfra.Stacks.Reading;

/// <summary>
/// Reads one group of keys strictly: each key by its type, then <see cref="Finish"/> refuses the keys that weren't
/// read. A refused value reads as null, so that reading continues and finds further errors.
/// </summary>
internal sealed class SettingsReader
{
    private const int MaxShownLength = 40;

    private static readonly JsonElement s_nothing = JsonSerializer.SerializeToElement(new { });

    private readonly JsonElement _element;
    private readonly List<string> _known = [];
    private readonly Dictionary<string, SettingsReader> _groups = [];

    /// <param name="violations">Receives the errors.</param>
    /// <param name="path">The path in the stack file.</param>
    /// <param name="element">
    /// The value at this path; null if the file has no such value, so that every key is missing.
    /// </param>
    public SettingsReader(Violations violations, string path, JsonElement? element)
    {
        Findings = violations;
        Path = path;
        Exists = element is { ValueKind: JsonValueKind.Object };
        _element = Exists ? element!.Value : s_nothing;
        if (!Exists && element is { } other)
            WrongType(path, other, "a group of keys", "Put its keys below it, each with its value.");
    }

    /// <summary>The errors of the whole file.</summary>
    public Violations Findings { get; }

    /// <summary>The path in the stack file.</summary>
    public string Path { get; }

    /// <summary>Whether the file has this group.</summary>
    public bool Exists { get; }

    public IEnumerable<string> Keys => _element.EnumerateObject().Select(property => property.Name);

    public string PathOf(string key) => $"{Path}.{key}";

    public bool Has(string key) => Find(key, out _);

    public void Missing(string key, string remedy = "Add this key.") =>
        Findings.Add(ArgumentErrors.Missing, Path, $"The key \"{key}\" is missing.", remedy: remedy);

    /// <summary>The reader for the keys below a key. If the key is missing, the reader has no keys.</summary>
    public SettingsReader Group(string key)
    {
        if (_groups.TryGetValue(key, out var group))
            return group;

        group = new SettingsReader(Findings, PathOf(key), Find(key, out var value) ? value : null);
        _groups[key] = group;
        return group;
    }

    /// <summary>The groups in a list.</summary>
    public IReadOnlyList<SettingsReader> Groups(string key)
    {
        var groups = new List<SettingsReader>();
        foreach (var (index, entry) in Entries(key, "a list").Index())
        {
            var group = new SettingsReader(Findings, $"{PathOf(key)}[{index}]", entry);
            _groups[$"{key}[{index}]"] = group;
            groups.Add(group);
        }

        return groups;
    }

    public string? Text(string key)
    {
        if (!Find(key, out var value))
            return null;
        if (value.ValueKind == JsonValueKind.String)
            return value.GetString();
        NoString(PathOf(key), value);
        return null;
    }

    /// <summary>Whether a key's value is this string; other values can still be read by their type.</summary>
    public bool Says(string key, string text) =>
        Find(key, out var value) && value.ValueKind == JsonValueKind.String && value.GetString() == text;

    /// <summary>Whether a key's value is a list with items; other values can still be read by their type.</summary>
    public bool HasItems(string key) =>
        Find(key, out var value) && value.ValueKind == JsonValueKind.Array && value.GetArrayLength() > 0;

    /// <summary>Whether a key's value is a number; other values can still be read by their type.</summary>
    public bool IsNumber(string key) => Find(key, out var value) && value.ValueKind == JsonValueKind.Number;

    public bool? Flag(string key)
    {
        if (!Find(key, out var value))
            return null;
        if (value.ValueKind is JsonValueKind.True or JsonValueKind.False)
            return value.GetBoolean();
        WrongType(PathOf(key), value, "true or false", "Write true or false, without quotes.");
        return null;
    }

    public int? Number(string key)
    {
        if (!Find(key, out var value))
            return null;
        if (IsNumber(value))
            return value.GetInt32();
        WrongType(PathOf(key), value, "a whole number, 0 or more", "Write such a number, without quotes.");
        return null;
    }

    /// <summary>A quantity as it was written, with or without quotes. The component checks it.</summary>
    public string? Amount(string key) => Find(key, out var value) ? Unquoted(value) : null;

    public TimeSpan? Duration(string key)
    {
        if (!Find(key, out var value))
            return null;
        if (value.ValueKind == JsonValueKind.String && DurationText.TryParse(value.GetString()!, out var duration))
            return duration;
        Findings.AddMalformed(
            PathOf(key), Unquoted(value), "a duration with its unit", "Write it like 500ms, 15s or 2m.");
        return null;
    }

    /// <summary>
    /// The value, which must be one of the words; null if the key is missing. For a misspelled word, the nearest valid
    /// word (if any), so that it causes only one error.
    /// </summary>
    public string? Word(string key, IReadOnlyCollection<string> words)
    {
        if (Text(key) is not { } word)
            return null;
        Findings.RequireOneOf(PathOf(key), word, words);
        return words.Contains(word) ? word : Spelling.Nearest(word, words);
    }

    /// <summary>Reads a password. Error messages never show its value.</summary>
    public string? Password(string key)
    {
        if (!Find(key, out var value))
            return null;
        if (value.ValueKind == JsonValueKind.String)
            return value.GetString();
        Findings.Add(
            StackFileErrors.WrongType, PathOf(key), "The password isn't a string.",
            remedy: "Set it with `redisinfra config set --secret --path`.");
        return null;
    }

    public ImmutableDictionary<string, string> Texts(string key)
    {
        var texts = ImmutableDictionary<string, string>.Empty;
        var group = Group(key);
        foreach (var name in group.Keys)
        {
            group.Find(name, out var value);
            // Values of redis.conf and of labels are often numbers, which YAML doesn't keep as strings.
            if (value.ValueKind is JsonValueKind.String)
                texts = texts.SetItem(name, value.GetString()!);
            else if (value.ValueKind is JsonValueKind.Number)
                texts = texts.SetItem(name, value.GetRawText());
            else
                NoString(group.PathOf(name), value);
        }

        return texts;
    }

    /// <summary>Reads a map from numbers to numbers.</summary>
    public Dictionary<int, int> Numbers(string key)
    {
        var numbers = new Dictionary<int, int>();
        var group = Group(key);
        foreach (var name in group.Keys)
        {
            if (group.Number(name) is not { } number)
                continue;
            if (int.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var index))
                numbers[index] = number;
            else
                Findings.AddMalformed(group.PathOf(name), name, "a number", "Use numbers as keys, counting from 0.");
        }

        return numbers;
    }

    public ImmutableArray<string> TextList(string key) =>
        [.. Entries(key, "a list of strings", entry => entry.ValueKind == JsonValueKind.String)
            .Select(entry => entry.GetString()!)];

    public ImmutableArray<int> NumberList(string key) =>
        [.. Entries(key, "a list of whole numbers", IsNumber).Select(entry => entry.GetInt32())];

    /// <summary>Refuses every key that wasn't read, here and in the groups below.</summary>
    public void Finish()
    {
        foreach (var key in Keys.Where(key => !_known.Contains(key)))
            UnknownKey(key);
        foreach (var group in _groups.Values)
            group.Finish();
    }

    private static bool IsNumber(JsonElement value) =>
        value.ValueKind == JsonValueKind.Number && value.TryGetInt32(out var number) && number >= 0;

    private static string Unquoted(JsonElement value) =>
        value.ValueKind == JsonValueKind.String ? value.GetString()! : value.GetRawText();

    /// <summary>
    /// Describes a value for an error message. A string that may be a misplaced password isn't shown.
    /// </summary>
    private static string Describe(string path, JsonElement value)
    {
        var mayBePassword = path.Contains("password", StringComparison.OrdinalIgnoreCase)
            || path.Contains("users", StringComparison.OrdinalIgnoreCase);
        return value.ValueKind switch
        {
            JsonValueKind.String when mayBePassword => "a string",
            JsonValueKind.String => $"the string \"{Shorten(value.GetString()!)}\"",
            JsonValueKind.Number => $"the number {value.GetRawText()}",
            JsonValueKind.True or JsonValueKind.False => value.GetRawText(),
            JsonValueKind.Null => "empty",
            JsonValueKind.Array => "a list",
            _ => "a group of keys",
        };
    }

    private static string Shorten(string text) => text.Length <= MaxShownLength ? text : text[..MaxShownLength] + "…";

    private void UnknownKey(string key)
    {
        var remedy = Spelling.Nearest(key, _known) is { } nearest
            ? $"Did you mean \"{nearest}\"?"
            : $"Remove it. The keys here are {string.Join(", ", _known)}.";
        Findings.Add(StackFileErrors.UnknownKey, PathOf(key), $"The key \"{key}\" is unknown.", remedy: remedy);
    }

    private void WrongType(string path, JsonElement value, string expected, string remedy) => Findings.Add(
        StackFileErrors.WrongType, path, $"The value is {Describe(path, value)}.", $"It must be {expected}.", remedy);

    private void NoString(string path, JsonElement value)
    {
        var isScalar = value.ValueKind is not (JsonValueKind.Object or JsonValueKind.Array);
        WrongType(path, value, "a string", isScalar ? "Put it in quotes." : "Write a string in its place.");
    }

    private JsonElement[] Entries(string key, string expected, Func<JsonElement, bool>? isRight = null)
    {
        if (!Find(key, out var value))
            return [];
        if (value.ValueKind == JsonValueKind.Array && value.EnumerateArray().All(isRight ?? (_ => true)))
            return [.. value.EnumerateArray()];
        WrongType(PathOf(key), value, expected, "Start each entry with a hyphen.");
        return [];
    }

    private bool Find(string key, out JsonElement value)
    {
        if (!_known.Contains(key))
            _known.Add(key);
        return _element.TryGetProperty(key, out value);
    }
}
