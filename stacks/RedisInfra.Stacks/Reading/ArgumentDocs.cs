using System.Reflection;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using RedisInfra.Components;

namespace RedisInfra.Stacks.Reading;

/// <summary>
/// The documentation of the components as Markdown, with the names of a stack file. The reference and the schema of
/// stack files, and the provider's schema, are made of it.
/// </summary>
/// <param name="xml">The file of documentation comments that the compiler writes.</param>
internal sealed partial class ArgumentDocs(Stream xml)
{
    /// <summary>The descriptions of the groups that only exist as keys, and so have no documentation in C#.</summary>
    private static readonly Dictionary<string, string> s_keyGroups = new()
    {
        ["issuer"] = "The cert-manager issuer that signs the certificate of the servers.",
        ["keep"] = "How many of the newest, daily, weekly and monthly backups are kept.",
        ["serverServices"] = "The Services that each lead to one ZooKeeper server.",
    };

    private readonly Dictionary<string, XElement> _members =
        XDocument.Load(xml).Descendants("member").ToDictionary(member => member.Attribute("name")!.Value);

    /// <summary>The text with the word that a stack file uses for null, such as "none", in place of "null".</summary>
    public static string WithNone(string text, string? none) => Null().Replace(text, $"`{none}`");

    /// <summary>The text without a clause such as "; 8Gi unless set", for a key that has no default.</summary>
    public static string WithoutDefault(string text) => DefaultClause().Replace(text, "");

    public static string OfKeyGroup(string key) => s_keyGroups[key];

    public string Read(Type type) => Text(_members[$"T:{NameOf(type)}"].Element("summary")!);

    public string Read(Enum value) => Text(_members[$"F:{NameOf(value.GetType())}.{value}"].Element("summary")!);

    /// <summary>
    /// The "summary" or the "value" of a property. The properties of a record are documented as its parameters. Empty
    /// if the part is missing.
    /// </summary>
    public string Read(PropertyInfo argument, string part)
    {
        var type = NameOf(argument.DeclaringType!);
        if (_members.TryGetValue($"P:{type}.{argument.Name}", out var property))
            return property.Element(part) is { } text ? Text(text) : "";
        return part == "summary"
            ? Text(_members[$"T:{type}"].Elements("param").Single(
                parameter => parameter.Attribute("name")!.Value == argument.Name))
            : "";
    }

    private static string NameOf(Type type) => type.FullName!.Replace('+', '.');

    private static string Text(XElement element) =>
        Spaces().Replace(string.Concat(element.Nodes().Select(ToMarkdown)), " ").Trim();

    private static string ToMarkdown(XNode node)
    {
        if (node is not XElement element)
            return ((XText)node).Value;
        if (element.Attribute("cref") is not { } reference)
            return $"`{element.Attribute("name")?.Value ?? element.Value}`";

        var name = NameInStackFile(reference.Value);
        return name == "none" ? name : $"`{name}`";
    }

    /// <param name="reference">The id of a member in documentation, such as "P:Namespace.Type.Property".</param>
    private static string NameInStackFile(string reference)
    {
        var kind = reference[0];
        var name = reference[2..].Split('(')[0];
        var member = name[(name.LastIndexOf('.') + 1)..];
        var type = typeof(RedisClusterArgs).Assembly.GetTypes()
            .FirstOrDefault(type => NameOf(type) == name[..^(member.Length + 1)]);
        if (type is { IsEnum: true })
            return Keys.WordsOf(type).FirstOrDefault(choice => choice.Value.ToString() == member).Word ?? "none";
        if (kind == 'F')
            return $"{type!.GetField(member)!.GetRawConstantValue()}";
        return kind == 'P' && type!.GetProperty(member) is { SetMethod: not null } argument
            ? Keys.NameOf(argument).TrimStart('/')
            : member;
    }

    [GeneratedRegex(@"\b[Nn]ull\b")]
    private static partial Regex Null();

    [GeneratedRegex("; [^;]* unless set")]
    private static partial Regex DefaultClause();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();
}
