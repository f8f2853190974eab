using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace RedisInfra.Admin.Twemproxy.Files;

/// <summary>
/// Reads the structure of nutcracker's files: pools with keys, whose values are strings or lists of strings.
/// </summary>
internal static class NutcrackerYaml
{
    /// <summary>Reads the pools, and adds all errors to the findings.</summary>
    public static ImmutableArray<NutcrackerEntry> Read(string text, string file, List<Diagnostic> findings)
    {
        try
        {
            var parser = new Parser(new StringReader(text));
            parser.Consume<StreamStart>();
            ReportUnsupportedSyntax(text, file, findings);
            if (!parser.TryConsume<DocumentStart>(out _) || !parser.TryConsume<MappingStart>(out _))
            {
                findings.Add(InvalidFile(file, 1, "The file contains no pools."));
                return [];
            }
            var pools = ReadMap(parser, file, findings, depth: 0);
            parser.Consume<DocumentEnd>();
            return pools;
        }
        catch (YamlException exception)
        {
            findings.Add(
                InvalidFile(file, exception.Start.Line, $"The file isn't YAML: {exception.Message.TrimEnd('.')}."));
            return [];
        }
    }

    private static ImmutableArray<NutcrackerEntry> ReadMap(
        Parser parser, string file, List<Diagnostic> findings, int depth)
    {
        var entries = ImmutableArray.CreateBuilder<NutcrackerEntry>();
        while (!parser.TryConsume<MappingEnd>(out _))
        {
            var key = parser.Consume<Scalar>();
            var entry = new NutcrackerEntry(key.Value, (int)key.Start.Line);
            if (parser.TryConsume<Scalar>(out var value))
            {
                entry = entry with { Text = value.Value };
                if (depth == 0)
                    findings.Add(InvalidFile(file, key.Start.Line, $"\"{key.Value}\" isn't a pool with keys."));
            }
            else if (depth == 0 && parser.TryConsume<MappingStart>(out _))
            {
                entry = entry with { Entries = ReadMap(parser, file, findings, depth + 1) };
            }
            else if (depth == 1 && parser.TryConsume<SequenceStart>(out _))
            {
                entry = entry with { Items = ReadItems(parser, file, findings) };
            }
            else
            {
                findings.Add(
                    InvalidFile(file, key.Start.Line, $"\"{key.Value}\" has a value that nutcracker can't read."));
                parser.SkipThisAndNestedEvents();
            }
            entries.Add(entry);
        }
        return entries.ToImmutable();
    }

    private static ImmutableArray<(string Text, int Line)> ReadItems(
        Parser parser, string file, List<Diagnostic> findings)
    {
        var items = ImmutableArray.CreateBuilder<(string Text, int Line)>();
        while (!parser.TryConsume<SequenceEnd>(out _))
        {
            if (parser.TryConsume<Scalar>(out var item))
            {
                items.Add((item.Value, (int)item.Start.Line));
                continue;
            }
            findings.Add(InvalidFile(file, parser.Current?.Start.Line ?? 0, "An item of a list isn't a string."));
            parser.SkipThisAndNestedEvents();
        }
        return items.ToImmutable();
    }

    /// <summary>
    /// Refuses YAML that nutcracker can't read: it only accepts blocks, but no [lists], {maps}, anchors, tags or lines
    /// like ---.
    /// </summary>
    private static void ReportUnsupportedSyntax(string text, string file, List<Diagnostic> findings)
    {
        var parser = new Parser(new StringReader(text));
        while (parser.MoveNext())
        {
            var what = parser.Current switch
            {
                DocumentStart { IsImplicit: false } => "\"---\"",
                DocumentEnd { IsImplicit: false } => "\"...\"",
                SequenceStart { Style: SequenceStyle.Flow } => "a list in [ ]",
                MappingStart { Style: MappingStyle.Flow } => "a map in { }",
                AnchorAlias alias => $"\"*{alias.Value}\"",
                NodeEvent { Anchor.IsEmpty: false } node => $"\"&{node.Anchor}\"",
                NodeEvent { Tag.IsEmpty: false } node => $"the tag {node.Tag}",
                _ => null,
            };
            if (what is null)
                continue;
            var line = parser.Current!.Start.Line;
            findings.Add(InvalidFile(file, line, $"The file has {what}, which nutcracker refuses."));
        }
    }

    private static Diagnostic InvalidFile(string file, long line, string text) =>
        TwemproxyErrors.InvalidFile.At($"{file}:{line}", text);
}

/// <summary>A key of a nutcracker file with one of three kinds of values.</summary>
internal sealed record NutcrackerEntry(string Key, int Line)
{
    /// <summary>The value if it is a string, or null.</summary>
    public string? Text { get; init; }

    /// <summary>The value if it is a list of strings; otherwise the default array (IsDefault).</summary>
    public ImmutableArray<(string Text, int Line)> Items { get; init; }

    /// <summary>
    /// The value if it is a map, which holds the keys of a pool; otherwise the default array (IsDefault).
    /// </summary>
    public ImmutableArray<NutcrackerEntry> Entries { get; init; }
}
