using System.CommandLine;
using System.Text.Json;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Options;
using RedisInfra.Cli.Placement;
using Spectre.Console;

namespace RedisInfra.Cli.Cluster.Commands;

/// <summary>
/// The output of a cluster command. People get tables and lines; with --json the standard output is one document, and
/// progress goes to the standard error.
/// </summary>
internal sealed record CommandOutput(IAnsiConsole Console, ParseResult Parsed)
{
    public bool IsJson => Parsed.GetValue(CommonOptions.Json);

    public bool IsDryRun => Parsed.GetValue(CommonOptions.DryRun);

    /// <summary>Whether the output is an interactive terminal.</summary>
    public bool IsLive => !IsJson && Console.Profile.Capabilities.Interactive;

    /// <summary>Writes a line about the progress.</summary>
    public void Report(string line)
    {
        if (IsJson)
            Parsed.InvocationConfiguration.Error.WriteLine(line);
        else
            Console.WriteLine(line);
    }

    /// <summary>Writes lines for people, unless a document is wanted in their place.</summary>
    public void Show(IEnumerable<string> lines)
    {
        foreach (var line in IsJson ? [] : lines)
            Console.WriteLine(line);
    }

    /// <summary>Writes the errors with which a command ends.</summary>
    public void ReportFailure(string message)
    {
        if (IsLive)
            Terminal.Report(ErrorText.Format(message));
        else
            Parsed.InvocationConfiguration.Error.WriteLine(ErrorText.Format(message));
    }

    /// <summary>Writes the document, when one is wanted.</summary>
    public void Write(object document)
    {
        if (IsJson)
            Parsed.InvocationConfiguration.Output.WriteLine(JsonSerializer.Serialize(document, JsonText.Options));
    }

    /// <inheritdoc cref="Approval.RequireYesAsync"/>
    public Task RequireYesAsync(string question, CancellationToken cancellationToken) =>
        new Approval(Console, Parsed) { CanAsk = IsLive && !System.Console.IsInputRedirected }
            .RequireYesAsync("plan", question, cancellationToken);
}
