using System.Text.Json.Nodes;
using k8s.Models;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>Formats the selector of an object for a query.</summary>
internal static class Selectors
{
    /// <summary>The pods of a Service or of a workload of any kind; null if it selects none.</summary>
    public static string? PodsOf(JsonObject json)
    {
        if (json["spec"]?["selector"] is not { } selectorJson)
            return null;

        var selector = json.Kind() == "Service"
            ? new V1LabelSelector { MatchLabels = selectorJson.As<Dictionary<string, string>>() }
            : selectorJson.As<V1LabelSelector>();
        var labels = selector.MatchLabels.OrEmpty().Select(label => $"{label.Key}={label.Value}");
        var expressions = (selector.MatchExpressions ?? []).Select(Format);
        var terms = labels.Concat(expressions).ToList();
        return terms.Count == 0 ? null : string.Join(',', terms);
    }

    private static string Format(V1LabelSelectorRequirement expression)
    {
        var values = string.Join(',', expression.Values ?? []);
        return expression.OperatorProperty switch
        {
            "In" => $"{expression.Key} in ({values})",
            "NotIn" => $"{expression.Key} notin ({values})",
            "DoesNotExist" => $"!{expression.Key}",
            _ => expression.Key,
        };
    }
}
