using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Previews;

/// <summary>
/// The resources that a preview changes. RedisInfra's resources are folded into one line for each deployment, because
/// the effects say what they do. Nothing explains any other resource, so each of them has a line of its own.
/// </summary>
internal sealed class PreviewChanges(PreviewDocument preview)
{
    private const string Same = "same";

    public static PreviewChanges None { get; } = new(new PreviewDocument([], []));

    public bool IsEmpty => preview.Counts.Keys.All(operation => operation == Same);

    /// <summary>The number of the program's own resources that change.</summary>
    public int Others => OtherSteps.Count(step => step.Type != PlannedStep.StackType);

    private IEnumerable<PlannedStep> OtherSteps => Changing(preview.Steps.Where(step => !step.IsOfDeployment))
        .OrderBy(step => $"{step.Type} {step.Name}", StringComparer.Ordinal);

    private IEnumerable<string> Lines
    {
        get
        {
            if (preview.IsUnfolded)
                return Changing(preview.Steps).Select(LineOfResource);

            var deployments = preview.Steps.Where(step => step.IsOfDeployment)
                .GroupBy(step => $"{step.Component.Split(':')[^1]} {step.Deployment}")
                .Where(steps => Changing(steps).Any());
            return OtherSteps.Select(LineOfResource).Concat(deployments.Select(LineOfDeployment));
        }
    }

    private string Totals
    {
        get
        {
            var counts = preview.Counts.OrderBy(count => count.Key == Same)
                .Select(count => $"{Amounts.Count(count.Value)} {Planned(count.Key)}");
            return counts.Any() ? $"Resources: {string.Join(", ", counts)}" : "";

            static string Planned(string operation) => operation == Same ? "unchanged" : $"to {operation}";
        }
    }

    public string ToText()
    {
        var hint = preview.IsUnfolded ? "" : " (--diff shows the details)";
        return IsEmpty ? Totals : $"Changes:\n    {string.Join("\n    ", Lines)}\n{Totals}{hint}";
    }

    /// <summary>The lines as code, because Markdown would read their signs as the bullets of a list.</summary>
    public string ToMarkdown()
    {
        var bullets = Lines.Select(line => $"- {MarkdownText.Escape($"`{line.Replace('`', '\'')}`")}");
        return IsEmpty ? "" : $"Changes:\n\n{string.Join('\n', bullets)}";
    }

    /// <summary>One step for each resource that changes. A replacement has several steps.</summary>
    private static IEnumerable<PlannedStep> Changing(IEnumerable<PlannedStep> steps) => steps
        .Where(step => step.Op != Same)
        .GroupBy(step => step.Urn, (_, ofOne) => ofOne.FirstOrDefault(step => step.Op == "replace") ?? ofOne.First());

    private static string LineOfResource(PlannedStep step)
    {
        var retained = step is { Op: "delete", IsRetained: true } ? "[retain]" : "";
        var diff = step.ChangedInputs.Count == 0 ? "" : $" [diff: {string.Join(", ", step.ChangedInputs)}]";
        return $"{PlannedStep.SignOf(step.Op)} {step.Type} {step.Name} {step.Op}{retained}{diff}";
    }

    private static string LineOfDeployment(IGrouping<string, PlannedStep> steps)
    {
        var component = steps.FirstOrDefault(step => step.Type == step.Component);
        if (component is { Op: ("create" or "delete") and var operation } && steps.All(step => step.Op == operation))
            return Line(operation, Amounts.Count(steps.Count(), "resource"));

        var counts = Changing(steps).GroupBy(step => step.Op).OrderBy(same => same.Key).Select(CountOf);
        return Line("update", string.Join(", ", counts));

        string Line(string verb, string summary) => $"{PlannedStep.SignOf(verb)} {steps.Key} {verb}: {summary}";
    }

    /// <summary>Users know the kinds of Kubernetes objects, but not the types of our own resources.</summary>
    private static string CountOf(IGrouping<string, PlannedStep> steps)
    {
        var kinds = steps.Where(step => step.IsKubernetesObject).Select(step => step.Kind).Distinct().Order().ToList();
        var count = $"{Amounts.Count(steps.Count())} to {steps.Key}";
        return kinds.Count == 0 ? count : $"{count} ({string.Join(", ", kinds)})";
    }
}
