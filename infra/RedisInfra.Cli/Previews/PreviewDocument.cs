using System.Text.Json;
using System.Text.Json.Nodes;

namespace RedisInfra.Cli.Previews;

/// <summary>The document that <c>pulumi preview --json --show-sames</c> prints.</summary>
/// <param name="Steps">The steps, without refresh steps: they only change the state.</param>
/// <param name="Messages">The messages of the program and the providers.</param>
internal sealed record PreviewDocument(IReadOnlyList<PlannedStep> Steps, IReadOnlyList<PreviewMessage> Messages)
{
    /// <summary>The workloads that were observed before the preview.</summary>
    public IReadOnlyList<LiveWorkload> Workloads { get; init; } = [];

    /// <summary>The number of resources for each operation, such as "create" or "same".</summary>
    public OrderedDictionary<string, int> Counts { get; init; } = [];

    /// <summary>Whether <c>--diff</c> asks for every effect and resource, and for the tables of each plan.</summary>
    public bool IsUnfolded { get; init; }

    public static PreviewDocument Read(JsonNode json)
    {
        var steps = Items(json["steps"]).Select(step => new PlannedStep(step)).Where(step => step.Op != "refresh")
            .ToList();
        var byUrn = steps.ToLookup(step => step.Urn);
        return new(
            [.. steps.Select(step => step with { Deployment = DeploymentOf(step.Urn), Reasons = ReasonsOf(step.Urn) })],
            [.. Items(json["diagnostics"]).Select(PreviewMessage.Read)])
        {
            Counts = json["changeSummary"].Deserialize<OrderedDictionary<string, int>>() ?? [],
        };

        // A shard with replicas is a component in a component.
        string DeploymentOf(string urn)
        {
            var parent = byUrn[urn].FirstOrDefault()?.Parent;
            if (parent is not null && PlannedStep.IsOwn(PlannedStep.TypeIn(parent)))
                return DeploymentOf(parent);
            return PlannedStep.NameIn(urn);
        }

        // Not every step of a replacement has the reasons.
        string[] ReasonsOf(string urn) =>
            [.. byUrn[urn].SelectMany(step => Items(step.Json["replaceReasons"])).Select(path => $"{path}").Distinct()];
    }

    /// <summary>The step of a resource; null if there is none.</summary>
    public PlannedStep? StepOf(string urn) => Steps.FirstOrDefault(step => step.Urn == urn);

    /// <summary>The name of the deployment that a message is about.</summary>
    public string DeploymentOf(PreviewMessage message) =>
        StepOf(message.Urn)?.Deployment ?? PlannedStep.NameIn(message.Urn);

    private static IEnumerable<JsonNode> Items(JsonNode? list) => (list as JsonArray ?? []).OfType<JsonNode>();
}
