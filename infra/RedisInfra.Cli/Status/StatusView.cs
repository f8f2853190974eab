using System.Text.Encodings.Web;
using System.Text.Json;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace RedisInfra.Cli.Status;

/// <summary>The status of a stack as text for people, or as one JSON document.</summary>
internal static class StatusView
{
    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static void Show(IAnsiConsole console, StackStatus stack) => console.Write(Render(stack));

    /// <summary>The problems, the deployments, the notes, the gaps for production, and the level.</summary>
    public static IRenderable Render(StackStatus stack)
    {
        var findings = Finding.Summarize(stack.Health.Findings).ToList();
        List<IRenderable> problems = [];
        foreach (var (finding, message) in findings.Where(shown => shown.Finding.Level != HealthLevel.Ok))
            problems.Add(new Markup($"{Markup.Escape(message.ToString())} ({Colored(finding.Level)})"));
        if (findings.Count < stack.Health.Findings.Length)
            problems.Add(new Text($"redisinfra status --json lists all {stack.Health.Findings.Length} findings."));
        if (stack.Deployments.Count == 0 && findings.Count == 0)
            problems.Add(new Text("The stack has no Redis."));

        List<string> notes = [];
        foreach (var (_, note) in findings.Where(shown => shown.Finding.Level == HealthLevel.Ok))
            notes.Add($"note: {note}");
        return new Paragraphs(
        [
            new Rows(problems),
            .. stack.Deployments.SelectMany(RenderDeployment),
            Paragraphs.Of(notes),
            Paragraphs.Of(SummaryText.GapLines(stack.Deployments)),
            new Markup($"Status: {Colored(stack.Health.Level)}"),
        ]);
    }

    public static string ToJson(StackStatus stack)
    {
        var document = new
        {
            stack.CheckedAt,
            Level = Levels.NameOf(stack.Health.Level),
            Ok = stack.Health.Level == HealthLevel.Ok,
            Findings = stack.Health.Findings.Select(finding => new
            {
                finding.Message.Code,
                Level = Levels.NameOf(finding.Level),
                Message = finding.ToString(),
                finding.Subjects,
            }),
            Deployments = stack.Deployments.Select(deployment => new
            {
                deployment.Name,
                deployment.Target?.Context,
                deployment.Target?.Namespace,
                Level = Levels.NameOf(deployment.Health.Level),
                deployment.Endpoints,
                deployment.Totals,
                Tables = deployment.Tables.Select(ToDocument),
                IfThisFails = deployment.Health.Predictions.Select(PredictionView.ToDocument),
                ProductionGaps = deployment.Gaps,
            }),
        };
        return JsonSerializer.Serialize(document, s_json);
    }

    private static IEnumerable<IRenderable> RenderDeployment(DeploymentStatus deployment)
    {
        var predictions = PredictionView.Lines(deployment.Name, deployment.Health.Predictions);
        return [.. RenderTables(deployment), Paragraphs.Of([.. SummaryText.Lines(deployment), .. predictions])];
    }

    /// <summary>Each shard with replicas has two tables, so only those with the most faults are shown.</summary>
    private static IEnumerable<IRenderable> RenderTables(DeploymentStatus deployment)
    {
        var tables = deployment.Tables.Where(table => table.Rows.Count > 0).ToList();
        var sets = tables.Where(table => table.IsOfSentinelSet).GroupBy(table => table.Name).ToList();
        var (_, others) = Excerpt.Largest(sets, set => set.Sum(table => table.FaultyRows));
        var hidden = others.SelectMany(set => set).ToList();
        foreach (var table in tables.Except(hidden))
        {
            var level = table.ShowsLevel ? $"{Colored(deployment.Health.Level)}, " : "";
            var title = $"{Markup.Escape(table.Name)}: {level}{Markup.Escape(table.Summary)}";
            yield return StatusCell.ToTable(title, table.Rows);
        }

        if (others.Count == 0)
            yield break;
        var pods = hidden.Sum(table => table.Rows.Count);
        var healthy = pods - hidden.Sum(table => table.FaultyRows);
        yield return new Text($"In {Amounts.Count(others.Count, "other shard")}, {healthy} of {pods} pods are ok. "
            + "redisinfra status --json has all tables.");
    }

    private static object ToDocument(StatusTable table) => new
    {
        table.Kind,
        table.Name,
        table.Summary,
        Rows = table.Rows.Select(row => row.ToDictionary(cell => cell.Key, cell => cell.Value)),
    };

    private static string Colored(HealthLevel level) => StatusCell.Colored(Levels.NameOf(level));
}
