using System.CommandLine;
using System.Text.Json;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Options;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Backups;

/// <summary>
/// <c>redisinfra backup fingerprint [FILE]</c>. It needs neither a stack nor Kubernetes. The key is no argument,
/// because other users of the machine can see arguments.
/// </summary>
internal static class FingerprintCommand
{
    public static Command Create()
    {
        var file = new Argument<string?>("file")
        {
            Description = "A file with the key. Default: the standard input.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var command = new Command("fingerprint", "Print the fingerprint of an encryption key.") { file };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var fingerprint = new BackupSigner(ReadKey(parsed.GetValue(file))).Fingerprint;
            var text = parsed.GetValue(CommonOptions.Json)
                ? JsonSerializer.Serialize(new { Fingerprint = fingerprint }, JsonText.Options) + "\n"
                : $"{fingerprint}\n";
            await parsed.InvocationConfiguration.Output.WriteAsync(text.AsMemory(), cancellationToken);
            return ExitCodes.Done;
        });
        return command;
    }

    /// <summary>No message repeats the path, because somebody may have passed the key itself.</summary>
    private static string ReadKey(string? path)
    {
        if (path is null && !Console.IsInputRedirected)
            throw Refusal("No file is named, and nothing is piped into the command.");
        try
        {
            using var content = path is null ? Console.OpenStandardInput() : File.OpenRead(path);
            return BackupKey.Read(content) ?? throw Refusal("The key is empty.");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw Refusal("The file doesn't exist, or can't be read.");
        }

        static DiagnosticException Refusal(string text) =>
            new(CommandLineErrors.InvalidOption.At(
                "backup fingerprint",
                text,
                remedy: "Name a file that has only the key, or pipe the key into the command."));
    }
}
