namespace RedisInfra.Cli.Takeover;

/// <summary>A setting of a stack file.</summary>
/// <param name="Value">The value as YAML; empty if the setting has <see cref="Inner"/> settings.</param>
internal sealed record Setting(string Key, string Value = "")
{
    public IReadOnlyList<Setting> Inner { get; init; } = [];

    public static Setting Create(string key, object value) => new(key, Literal(value));

    public static Setting Create(string key, IReadOnlyList<string> values) =>
        new(key, $"[{string.Join(", ", values.Select(Literal))}]");

    public IEnumerable<string> Yaml() =>
        [$"{Key}: {Value}".TrimEnd(), .. Inner.SelectMany(setting => setting.Yaml()).Select(line => $"  {line}")];

    public static string Literal(object value) => value switch
    {
        string text => $"\"{text.Replace("\\", "\\\\").Replace("\"", "\\\"")}\"",
        _ => $"{value}".ToLowerInvariant(),
    };
}
