using System.Text.Json;
using Json.Schema;

namespace RedisInfra.Stacks.Tests;

/// <summary>Checks stack files against their schema, as an editor does.</summary>
internal static class Editor
{
    private static readonly JsonSchema s_schema = JsonSchema.FromText(new StackFileSchema(new StackKeys()).Text());

    /// <summary>The places of the errors, such as "/config/redis-infra:redis/orders/shard".</summary>
    public static IReadOnlyList<string> FindErrors(string json)
    {
        var file = JsonElement.Parse(json);
        if (s_schema.Evaluate(file).IsValid)
            return [];
        var result = s_schema.Evaluate(file, new EvaluationOptions { OutputFormat = OutputFormat.Hierarchical });
        return [.. PlacesIn(result).Distinct()];
    }

    private static IEnumerable<string> PlacesIn(EvaluationResults result)
    {
        // A condition that doesn't hold is no error.
        var causes = (result.Details ?? [])
            .Where(detail => !detail.IsValid && !$"{detail.EvaluationPath}".EndsWith("/if", StringComparison.Ordinal))
            .ToList();
        return causes is [] ? [$"{result.InstanceLocation}"] : causes.SelectMany(PlacesIn);
    }
}
