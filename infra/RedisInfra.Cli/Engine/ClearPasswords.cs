using RedisInfra.Model.Diagnostics;
using YamlDotNet.RepresentationModel;

namespace RedisInfra.Cli.Engine;

/// <summary>Finds passwords in a stack file that aren't encrypted. A program can't tell them from the others.</summary>
internal static class ClearPasswords
{
    public static Diagnostic? In(YamlFile file) =>
        Paths("", file.At("config")).ToList() is [var first, ..] all
            ? new(
                "RI1015", file.Path, $"{all.Count} of its passwords aren't encrypted",
                "Pulumi also writes them to the stack's history, and to the output of --json",
                $"Encrypt them: redisinfra config set --secret --path '{first.TrimStart('.')}'", Severity.Warning)
            : null;

    private static IEnumerable<string> Paths(string path, YamlNode? node) => node switch
    {
        YamlMappingNode map => map.Children.SelectMany(entry => Paths($"{path}.{entry.Key}", entry.Value)),
        YamlSequenceNode list => list.Children.SelectMany((item, index) => Paths($"{path}[{index}]", item)),
        YamlScalarNode { Value: "" } => [],
        _ => path.EndsWith("password", StringComparison.OrdinalIgnoreCase) ? [path] : [],
    };
}
