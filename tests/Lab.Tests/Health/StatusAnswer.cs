using System.Text.Json.Nodes;

namespace Lab.Tests.Health;

/// <summary>The answer of <c>status --json</c>.</summary>
internal sealed record StatusAnswer(CliResult Command, IReadOnlyList<(string Code, string Message)> Findings)
{
    public static async Task<StatusAnswer> ReadAsync(CliProject project)
    {
        var command = await project.RunAsync("status", "--json");
        var text = command.Says("\"findings\"").Output;
        var json = JsonNode.Parse(text[text.IndexOf('{')..(text.LastIndexOf('}') + 1)])!;
        var findings = json["findings"]!.AsArray().Select(item => ($"{item!["code"]}", $"{item["message"]}"));
        return new StatusAnswer(command, [.. findings]);
    }

    public bool Names(string subject, string? code = null) =>
        Findings.Any(finding => finding.Message.Contains(subject) && (code is null || finding.Code == code));
}
