using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using YamlDotNet.RepresentationModel;

namespace RedisInfra.Cli.Engine;

/// <summary>
/// Finds passwords in a stack file that aren't encrypted. The Pulumi program can't tell them from encrypted passwords.
/// </summary>
internal static class ClearPasswords
{
    public static Diagnostic? In(YamlFile file)
    {
        var paths = Paths("", file.At("config")).ToList();
        if (paths.Count == 0)
            return null;
        return StackFileErrors.UnencryptedPasswords.At(
            file.Path, $"The file has {Amounts.Count(paths.Count, "password")} in clear text.",
            remedy: "Encrypt each password, starting with `redisinfra config set --secret --path "
                + $"'{paths[0].TrimStart('.')}'`.");
    }

    private static IEnumerable<string> Paths(string path, YamlNode? node) => node switch
    {
        YamlMappingNode map => map.Children.SelectMany(entry => Paths($"{path}.{entry.Key}", entry.Value)),
        YamlSequenceNode list => list.Children.SelectMany((item, index) => Paths($"{path}[{index}]", item)),
        YamlScalarNode { Value: "" } => [],
        _ => path.EndsWith("password", StringComparison.OrdinalIgnoreCase) ? [path] : [],
    };
}
