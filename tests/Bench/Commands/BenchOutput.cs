using System.CommandLine;
using System.Text.Json;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Options;
using Spectre.Console;

namespace RedisInfra.Bench.Commands;

/// <summary>
/// The output of a benchmark. People get tables and lines; with --json the standard output is one document, and
/// progress goes to the standard error.
/// </summary>
internal sealed record BenchOutput(IAnsiConsole Console, ParseResult Parsed)
{
    private bool IsJson => Parsed.GetValue(CommonOptions.Json);

    /// <summary>Writes a line about the progress.</summary>
    public void Report(string line)
    {
        if (IsJson)
            Parsed.InvocationConfiguration.Error.WriteLine(line);
        else
            Console.WriteLine(line);
    }

    /// <summary>Writes the document, when one is wanted.</summary>
    public void Write(object document)
    {
        if (IsJson)
            Parsed.InvocationConfiguration.Output.WriteLine(JsonSerializer.Serialize(document, JsonText.Options));
    }
}
