using System.Collections.Immutable;

namespace RedisInfra.Model.Rollout;

/// <summary>
/// The arguments of a deployment that can't change, as an annotation of its ConfigMap NAME-mark. The annotation still
/// exists after the Pulumi state was lost.
/// </summary>
public static class ImmutableAnnotation
{
    public const string Key = "redisinfra.io/immutable";

    /// <summary>A line for each argument: "Storage: claims".</summary>
    public static string Format(ImmutableDictionary<string, string> arguments)
    {
        var sorted = arguments.OrderBy(argument => argument.Key, StringComparer.Ordinal);
        return string.Join('\n', sorted.Select(argument => $"{argument.Key}: {argument.Value}"));
    }

    /// <summary>The arguments by their names; none for null.</summary>
    public static ImmutableDictionary<string, string> Parse(string? text) =>
        (text ?? "").Split('\n').Select(line => line.Split(": ", 2)).Where(parts => parts.Length == 2)
        .ToImmutableDictionary(parts => parts[0], parts => parts[1]);
}
