using RedisInfra.Cli.Engine;
using YamlDotNet.RepresentationModel;

namespace RedisInfra.Cli.Takeover;

/// <summary>The entry of one deployment in a stack file.</summary>
internal sealed record StackEntry(YamlFile Settings, string Name)
{
    private const string RedisKey = "redis-infra:redis";

    public bool HasTakeover => At("takeover") is not null;

    /// <summary>Null if the entry names no Secret with its password.</summary>
    public (string Name, string Key)? PasswordSecret =>
        (At("passwordSecret", "name"), At("passwordSecret", "key")) is (YamlScalarNode name, YamlScalarNode key)
            ? ($"{name}", $"{key}")
            : null;

    /// <summary>Null if a program declares the deployment, or if its settings come from elsewhere.</summary>
    public static StackEntry? Find(Stack stack, string name)
    {
        var entry = new StackEntry(YamlFile.Read(stack.Project.FileOf(stack.Name)), name);
        return stack.Project.RunsOwnProgram && entry.At() is YamlMappingNode ? entry : null;
    }

    /// <summary>The path of a deployment's setting, as <c>pulumi config</c> takes it.</summary>
    public static string PathOf(string name, string key) => $"{RedisKey}.{name}.{key}";

    /// <summary>
    /// The strings in the whole file that may name a Secret, except in this entry's takeover and passwordSecret.
    /// </summary>
    public IEnumerable<string> OtherSecrets() => SecretsIn(RedisKey, Settings.At("config", RedisKey));

    private IEnumerable<string> SecretsIn(string path, YamlNode? node) => node switch
    {
        _ when path == PathOf(Name, "takeover") || path == PathOf(Name, "passwordSecret") => [],
        YamlMappingNode map => map.Children.SelectMany(entry => SecretsIn($"{path}.{entry.Key}", entry.Value)),
        YamlSequenceNode list => list.Children.SelectMany(item => SecretsIn(path, item)),
        _ => path.Contains("secret", StringComparison.OrdinalIgnoreCase) ? [$"{node}"] : [],
    };

    private YamlNode? At(params string[] keys) => Settings.At(["config", RedisKey, Name, .. keys]);
}
