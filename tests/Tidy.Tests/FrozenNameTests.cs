using System.Reflection;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Pods;

namespace Tidy.Tests;

/// <summary>Other versions find these names in Kubernetes, in Redis, in pods and on volumes.</summary>
public partial class FrozenNameTests
{
    private static readonly Type[] s_constants =
    [
        typeof(PodLayout), typeof(BackupLayout), typeof(RestoreSecret), typeof(LogLine), typeof(EventNames),
        typeof(WriteFence), typeof(AgentTimeouts), typeof(CommonLabels),
    ];

    /// <summary>Besides the one reader, these files read the Pulumi state or the formats of other programs.</summary>
    private static readonly string[] s_jsonReaders = ["Document", "SpecJson", "KubeModels"];

    private static IEnumerable<SourceFile> Product => SourceTree.CSharp.In("components", "infra")
        .Except(SourceTree.CSharp.In("infra/stand-ins", "infra/RedisInfra.Cli", "infra/RedisInfra.Cli.Common"));

    /// <summary>UPDATE_SNAPSHOTS=1 writes the snapshot. A line that disappears from it may break an upgrade.</summary>
    [Fact]
    public void Names_Always_MatchTheSnapshot()
    {
        var constants =
            from type in s_constants
            from constant in type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
            where constant.IsLiteral
            select $"{type.Name}.{constant.Name} = {constant.GetRawConstantValue()}";
        var literals =
            from file in Product
            from token in file.Syntax.DescendantTokens()
            where token.Kind() is SyntaxKind.StringLiteralToken or SyntaxKind.InterpolatedStringTextToken
            where OwnName().IsMatch(token.ValueText)
            select token.ValueText;
        var names = constants.Union(literals).Order(StringComparer.Ordinal).ToList();

        var path = Path.Combine(SourceTree.Root, "tests/Tidy.Tests/frozen-names.txt");
        if (Environment.GetEnvironmentVariable("UPDATE_SNAPSHOTS") == "1")
            File.WriteAllLines(path, names);
        var frozen = File.ReadAllLines(path);
        Findings.None(frozen.Except(names).Select(name => $"other versions still use {name}"));
        Findings.None(names.Except(frozen).Select(name => $"{name} is new: run with UPDATE_SNAPSHOTS=1"));
    }

    /// <summary>Only an IDocument gets a format number, a sample, and the tests with unreadable input.</summary>
    [Fact]
    public void Json_Always_IsReadAsADocument() => Findings.None(
        from file in Product
        where !s_jsonReaders.Contains(Path.GetFileNameWithoutExtension(file.Path))
        where file.Text.Contains("using System.Text.Json;") && file.Text.Contains(".Deserialize")
        select file.Path);

    /// <summary>Labels, annotations, markers, process titles, and the names of clients, users and files.</summary>
    [GeneratedRegex(@"^\S*(redisinfra(?!:index)\S*|\.json)\z")]
    private static partial Regex OwnName();
}
