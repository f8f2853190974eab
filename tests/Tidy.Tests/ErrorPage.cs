using System.Reflection;
using System.Text;
using System.Text.RegularExpressions;
using RedisInfra.Redis.Diagnostics;

namespace Tidy.Tests;

/// <summary>Generates the reference page of the errors from their declarations.</summary>
internal static partial class ErrorPage
{
    public const string Path = "docs/reference/errors.md";

    private const string Marker = "<!-- Generated from the classes XErrors by ErrorCodeTests. Don't edit below. -->";

    private static readonly string[] s_projects = ["RedisInfra.Model", "RedisInfra.Contract", "RedisInfra.Agent"];

    private static readonly Dictionary<string, string> s_ranges = new()
    {
        ["RI1"] = "stack files and configuration",
        ["RI2"] = "arguments of components",
        ["RI3"] = "Redis and its topology",
        ["RI4"] = "Kubernetes",
        ["RI5"] = "state of a stack, node failures and switchovers",
        ["RI6"] = "the lab and the command line",
        ["RI7"] = "backups",
        ["RI8"] = "takeovers",
    };

    /// <summary>
    /// All declared errors, in the order of their codes. A name is like <c>LabErrors.StartFailed</c>.
    /// </summary>
    public static IReadOnlyList<(string Name, DiagnosticDescriptor Descriptor)> Errors { get; } =
    [
        .. s_projects.SelectMany(project => Assembly.Load(project).GetExportedTypes())
            .SelectMany(type => type.GetFields(BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static))
            .Where(member => member.FieldType == typeof(DiagnosticDescriptor))
            .Select(member => (
                Name: $"{member.DeclaringType!.Name}.{member.Name}",
                Descriptor: (DiagnosticDescriptor)member.GetValue(null)!))
            .OrderBy(error => error.Descriptor.Code, StringComparer.Ordinal),
    ];

    public static bool IsDeclaration(SourceFile file) =>
        s_projects.Any(project => file.Path.StartsWith($"infra/{project}/Errors/", StringComparison.Ordinal))
        && file.Path.EndsWith("Errors.cs", StringComparison.Ordinal);

    /// <summary>Keeps the introduction of the page, and generates the rest.</summary>
    public static string Generate(string page)
    {
        var text = new StringBuilder(page[..page.IndexOf(Marker, StringComparison.Ordinal)]).Append($"{Marker}\n");
        foreach (var range in Errors.Select(error => error.Descriptor).GroupBy(error => error.Code[..3]))
        {
            text.Append($"\n## {range.Key}xxx: {s_ranges[range.Key]}\n");
            foreach (var error in range)
            {
                var warning = error.Severity == Severity.Warning ? "Warning: " : "";
                var problem = $"{warning}{error.Text} {error.Cause}".TrimEnd();
                // With a heading of its own, a search of the site leads straight to the code.
                text.Append($"\n### {error.Code}\n\n{WithLinks($"{problem} {error.Remedy}".TrimEnd())}\n");
            }
        }

        return text.ToString();
    }

    private static string WithLinks(string sentences) => PageOfTheDocs().Replace(
        sentences, page => $"[{TitleOf(page.Groups["file"].Value)}](../{page.Groups["path"]})");

    private static string TitleOf(string page) =>
        SourceTree.Files.Single(file => file.Path == $"docs/{page}").Text.Split('\n')[0].TrimStart('#', ' ');

    [GeneratedRegex(@"\bdocs/(?<path>(?<file>([\w-]+/)*[\w-]+\.md)(#[\w-]+)?)")]
    private static partial Regex PageOfTheDocs();
}
