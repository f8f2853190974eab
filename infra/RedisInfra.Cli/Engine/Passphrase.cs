using System.Security.Cryptography;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Engine;

/// <summary>This machine's passphrase, for users who haven't set one: docs/adr/0006-passphrase.md.</summary>
internal static class Passphrase
{
    public const string Variable = "PULUMI_CONFIG_PASSPHRASE";
    public const string FileVariable = "PULUMI_CONFIG_PASSPHRASE_FILE";

    /// <summary>An empty passphrase counts, as it does for Pulumi.</summary>
    public static bool IsSet => Environment.GetEnvironmentVariable(Variable) is not null
        || Environment.GetEnvironmentVariable(FileVariable) is { Length: > 0 };

    /// <summary>
    /// GitHub turns a missing secret into an empty variable, and whoever reads the state would then have all passwords.
    /// Pulumi Cloud encrypts without a passphrase, and a state on this machine is as private as the passphrase's file.
    /// </summary>
    /// <param name="backend">The URL of the backend; null for Pulumi Cloud.</param>
    /// <returns>The refusal to create a stack; null if it may be created.</returns>
    public static Diagnostic? RefuseEmpty(string? backend, string? passphrase)
    {
        var isShared = backend?.Split("://")[0] is not (null or "file" or "http" or "https");
        if (!isShared || passphrase is not "")
            return null;
        return CommandLineErrors.InvalidOption.At(
            Variable, "The passphrase is empty, so the stack wasn't created.",
            cause: "Whoever can read the state could decrypt all passwords.",
            remedy: "Set a passphrase. In a pipeline, check that its secret exists. To encrypt in another way, create "
                + "the stack yourself, with another secrets provider.");
    }

    /// <summary>Returns the path of the passphrase file, and creates the file on first use.</summary>
    public static string OfMachine()
    {
        var settings = Environment.GetFolderPath(
            Environment.SpecialFolder.ApplicationData, Environment.SpecialFolderOption.DoNotVerify);
        var file = Path.Combine(Directory.CreateDirectory(Path.Combine(settings, "redisinfra")).FullName, "passphrase");
        if (File.Exists(file))
            return file;

        var draft = $"{file}.{Guid.NewGuid():N}";
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        using (var stream = new FileStream(draft, options))
        {
            stream.Write([.. RandomNumberGenerator.GetItems("0123456789abcdef"u8, 64), (byte)'\n']);
            stream.Flush(flushToDisk: true);
        }

        try
        {
            File.Move(draft, file, overwrite: false);
            Console.Error.WriteLine($"Made a passphrase for this machine's stacks: {file}. Keep a copy.");
        }
        catch (IOException) when (File.Exists(file))
        {
            // Another process was faster.
            File.Delete(draft);
        }

        return file;
    }
}
