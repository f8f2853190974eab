using System.Text.Json.Nodes;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Rollout;

namespace RedisInfra.Provider.Tests.Rollout;

public sealed class InPlaceRulesTests
{
    private const string Budget = TemplateAnnotation.BudgetKey;

    private const string Template = $$"""
        { "metadata": { "labels": { "team": "shop" }, "annotations": { "{{Budget}}": "small", "note": "a" } },
          "spec": {
            "initContainers": [
              { "name": "agent",
                "resources": { "requests": { "cpu": "10m" }, "limits": { "cpu": "10m", "memory": "64Mi" } } } ],
            "containers": [
              { "name": "redis", "image": "redis:8.8",
                "resources": { "requests": { "cpu": "1", "memory": "1Gi" }, "limits": { "cpu": "2", "memory": "1Gi" } }
              } ] } }
        """;

    /// <param name="edits">Pairs of a text in the template, and its replacement.</param>
    [Theory]
    [InlineData("Metadata", "shop", "search")]
    [InlineData("Metadata", "note", "other")]
    [InlineData("Metadata", "1Gi", "1024Mi")]
    [InlineData("Growth", "1Gi", "2Gi", "small", "large")]
    [InlineData("Growth", "1Gi", "2Gi", "small", "large", "shop", "search")]
    [InlineData("Growth", "1Gi", "2Gi")]
    [InlineData("Growth", "\"1\"", "\"1500m\"")]
    [InlineData("Growth", "10m", "50m")]
    [InlineData("Restart", "1Gi", "512Mi", "small", "tiny")]
    [InlineData("Restart", "1Gi", "2Gi", "\"1\"", "\"500m\"")]
    [InlineData("Restart", "1Gi", "2Gi", "8.8", "8.10")]
    [InlineData("Restart", "small", "large")]
    [InlineData("Restart", "small", "large", "10m", "50m")]
    [InlineData("Restart", "\"1\"", "\"2\"")] // The QoS class becomes Guaranteed.
    [InlineData("Restart", "\"cpu\": \"2\", ", "")]
    [InlineData("Restart", "1Gi", "[secret]")]
    [InlineData("Restart", "note", TemplateAnnotation.RestartKey)]
    [InlineData("Restart", "note", "container.apparmor.security.beta.kubernetes.io/redis")]
    public void Between_EditedTemplate_TakesThisChange(string expected, params string[] edits)
    {
        var next = edits.Chunk(2).Aggregate(Template, (text, edit) => text.Replace(edit[0], edit[1]));

        Assert.Equal(expected, $"{InPlaceRules.Between(JsonNode.Parse(Template), JsonNode.Parse(next))}");
    }

    [Theory]
    [InlineData(Budget, "no-redis")]
    [InlineData("\"image\"", "\"resizePolicy\": [{ \"restartPolicy\": \"RestartContainer\" }], \"image\"")]
    public void Between_PodThatCannotGrow_Restarts(string text, string replacement)
    {
        var current = Template.Replace(text, replacement);

        var change = InPlaceRules.Between(JsonNode.Parse(current), JsonNode.Parse(current.Replace("1Gi", "2Gi")));

        Assert.Equal(TemplateChange.Restart, change);
    }
}
