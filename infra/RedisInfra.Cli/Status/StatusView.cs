using System.Text.Encodings.Web;
using System.Text.Json;
using RedisInfra.Model.Health.Rules;
using Spectre.Console;

namespace RedisInfra.Cli.Status;

/// <summary>The status of a stack as text for people, or as one JSON document.</summary>
internal static class StatusView
{
    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static void Show(IAnsiConsole console, StackStatus stack)
    {
        if (stack.Deployments.Count == 0)
            console.WriteLine("The stack has no Redis.");

        var findings = stack.Health.Findings;
        foreach (var finding in findings.Where(finding => finding.Level != HealthLevel.Ok))
            console.MarkupLine($"{Markup.Escape(finding.ToString())} ({Colored(finding.Level)})");

        foreach (var deployment in stack.Deployments)
        {
            foreach (var table in deployment.Tables.Where(table => table.Rows.Count > 0))
            {
                var level = Colored(deployment.Health.Level);
                var title = $"{Markup.Escape(table.Name)}: {level}, {Markup.Escape(table.Summary)}";
                console.Write(StatusCell.ToTable(title, table.Rows));
            }

            foreach (var line in PredictionView.Lines(deployment.Name, deployment.Health.Predictions))
                console.WriteLine(line);
        }

        foreach (var note in findings.Where(finding => finding.Level == HealthLevel.Ok))
            console.WriteLine($"note: {note}");
        console.MarkupLine($"Status: {Colored(stack.Health.Level)}");
    }

    public static string ToJson(StackStatus stack)
    {
        var document = new
        {
            Level = Levels.NameOf(stack.Health.Level),
            Ok = stack.Health.Level == HealthLevel.Ok,
            Findings = stack.Health.Findings.Select(finding => new
            {
                finding.Message.Code,
                Level = Levels.NameOf(finding.Level),
                Message = finding.ToString(),
            }),
            Deployments = stack.Deployments.Select(deployment => new
            {
                deployment.Name,
                Level = Levels.NameOf(deployment.Health.Level),
                Tables = deployment.Tables.Select(ToDocument),
                IfThisFails = deployment.Health.Predictions.Select(PredictionView.ToDocument),
            }),
        };
        return JsonSerializer.Serialize(document, s_json);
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
