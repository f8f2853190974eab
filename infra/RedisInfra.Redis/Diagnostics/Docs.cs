using System.Reflection;
using System.Text.RegularExpressions;

namespace RedisInfra.Redis.Diagnostics;

/// <summary>
/// Messages name a page by its path in the repository. Users of a release have no clone, so they get the page's URL.
/// </summary>
public static partial class Docs
{
    /// <summary>The URL of the documentation site; null if this build isn't published.</summary>
    private static readonly string? s_site = typeof(Docs).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
        .SingleOrDefault(metadata => metadata.Key == "SiteUrl")?.Value;

    /// <summary>Links each page that a text names. <see cref="Diagnostic.Remedy"/> does this by itself.</summary>
    public static string Link(string text) => s_site is null ? text : Link(text, s_site);

    /// <summary>Whether a word is the URL of one of these pages, and nothing else.</summary>
    public static bool IsLink(string word) => s_site is not null
        && word.StartsWith($"{s_site}/", StringComparison.Ordinal)
        && word[s_site.Length..].All(c => char.IsAsciiLetterOrDigit(c) || c is '/' or '#' or '-');

    internal static string Link(string text, string site) =>
        PagePath().Replace(text, path => $"{site}/{path.Groups["page"]}/");

    [GeneratedRegex(@"(?<![\w/])docs/(?<page>[\w/-]+)\.md")]
    private static partial Regex PagePath();
}
