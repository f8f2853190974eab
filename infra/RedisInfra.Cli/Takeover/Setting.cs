using System.Text.Json;

namespace RedisInfra.Cli.Takeover;

/// <summary>An argument, with its value in a stack file and in C#.</summary>
internal sealed record Setting(string Name, string InYaml, string InCode)
{
    public string Key { get; init; } = JsonNamingPolicy.CamelCase.ConvertName(Name);

    public IReadOnlyList<Setting> Inner { get; init; } = [];

    public static Setting Create(string name, object value) => new(name, Literal(value), Literal(value));

    /// <summary>A collection initializer suits both a plain list and an InputList.</summary>
    public static Setting Create(string name, IReadOnlyList<string> values)
    {
        var items = string.Join(", ", values.Select(Literal));
        return new(name, $"[{items}]", $"{{ {items} }}");
    }

    /// <summary>The settings of the servers, which only have a group in C#.</summary>
    public static Setting OfServer(IEnumerable<Setting> settings) =>
        new("Server", "", "new()") { Key = "", Inner = [.. settings] };

    public IEnumerable<string> Yaml()
    {
        var body = Inner.SelectMany(setting => setting.Yaml());
        return Key == "" ? body : [$"{Key}: {InYaml}".TrimEnd(), .. body.Select(line => $"  {line}")];
    }

    public IEnumerable<string> Code()
    {
        // An item of a list, such as a pool, has a key in YAML but no name in C#.
        var head = Key == Name ? InCode : $"{Name} = {InCode}".TrimEnd();
        if (Inner is [])
            return [$"{head},"];

        var body = Inner.SelectMany(setting => setting.Code()).Select(line => $"    {line}");
        var isList = InCode == "";
        return isList ? [head, "[", .. body, "],"] : [head, "{", .. body, "},"];
    }

    public static string Literal(object value) => value switch
    {
        string text => $"\"{text.Replace("\\", "\\\\").Replace("\"", "\\\"")}\"",
        _ => $"{value}".ToLowerInvariant(),
    };
}
