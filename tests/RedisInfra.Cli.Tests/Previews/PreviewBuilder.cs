using System.Text.Json.Nodes;
using RedisInfra.Cli.Previews;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Cli.Tests.Previews;

/// <summary>
/// Builds the JSON of a preview with one component. Inputs are given as JSON, and adding a step returns its URN.
/// </summary>
internal sealed class PreviewBuilder(string componentType, string componentName)
{
    private readonly JsonArray _steps = [];
    private readonly JsonArray _messages = [];

    /// <summary>The step that was added last, to which a test can add rare properties.</summary>
    public JsonNode LastStep => _steps[^1]!;

    /// <summary>Adds the step of a resource without a parent: the component, or a resource of the program.</summary>
    public string Add(string op, string type, string name, string inputs = "{}") =>
        AddStep(op, Urn(type, name), parent: "", inputs, inputs);

    /// <summary>Adds the step of a resource below the component.</summary>
    /// <param name="changed">The inputs after the step; null if they stay the same.</param>
    public string AddChild(string op, string type, string name, string inputs = "{}", string? changed = null) =>
        AddStep(op, Urn($"{componentType}${type}", name), Urn(componentType, componentName), inputs, changed ?? inputs);

    public void Say(string urn, string text, string severity = "info") =>
        _messages.Add(new JsonObject { ["urn"] = urn, ["message"] = text, ["severity"] = severity });

    public void Say(string urn, EffectKind kind, string text) => Say(urn, $"{new Effect(kind, text)}");

    public PreviewDocument Build()
    {
        var counts = _steps.CountBy(step => $"{step!["op"]}")
            .Select(count => KeyValuePair.Create(count.Key, (JsonNode?)count.Value));
        return PreviewDocument.Read(new JsonObject
        {
            ["steps"] = _steps.DeepClone(),
            ["diagnostics"] = _messages.DeepClone(),
            ["changeSummary"] = new JsonObject(counts),
        });
    }

    private static string Urn(string type, string name) => $"urn:pulumi:dev::shop::{type}::{name}";

    private string AddStep(string op, string urn, string parent, string oldInputs, string newInputs)
    {
        _steps.Add(new JsonObject
        {
            ["op"] = op,
            ["urn"] = urn,
            ["oldState"] = op == "create" ? null : State(oldInputs),
            ["newState"] = op == "delete" ? null : State(newInputs),
        });
        return urn;

        JsonObject State(string inputs) => new() { ["parent"] = parent, ["inputs"] = JsonNode.Parse(inputs) };
    }
}
