using System.CommandLine;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Common;

/// <summary>Runs a program's command line: signals stop it, exceptions become a message and an exit code.</summary>
internal static class Invocation
{
    /// <param name="isExpected">Tells further exceptions that are failures of other systems, and no bugs.</param>
    public static async Task<int> RunAsync(
        Func<IAnsiConsole, RootCommand> create, string[] args, Func<Exception, bool>? isExpected = null)
    {
        try
        {
            // Response files are turned off, because a value may begin with "@".
            var parsed = create(Terminal.Open()).Parse(args, new() { ResponseFileTokenReplacer = null });
            if (UsageErrors.In(parsed) is { } errors)
            {
                Terminal.Report(errors);
                return ExitCodes.Refused;
            }

            using var interrupts = new Interrupts();
            var configuration = new InvocationConfiguration
            {
                EnableDefaultExceptionHandler = false,
                // The parser's own handler would end the process two seconds after Ctrl-C, in the middle of an update.
                ProcessTerminationTimeout = null,
            };
            var exit = await parsed.InvokeAsync(configuration, interrupts.Token);
            return parsed.Errors.Count > 0 ? ExitCodes.Refused : exit;
        }
        catch (DiagnosticException refused)
        {
            Terminal.Report(ErrorText.Format(refused.Message));
            return ExitCodes.Refused;
        }
        catch (OperationCanceledException)
        {
            Terminal.Report("error: cancelled");
            return ExitCodes.Failed;
        }
        catch (Exception failed)
            when (failed is IOException or UnauthorizedAccessException || isExpected?.Invoke(failed) is true)
        {
            Terminal.Report(ErrorText.Format(failed.Message));
            return ExitCodes.Failed;
        }
        catch (Exception bug)
        {
            Console.Error.WriteLine($"bug in RedisInfra: {bug}");
            return ExitCodes.Failed;
        }
    }
}
