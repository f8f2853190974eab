using System.CommandLine;
using RedisInfra.Cli.Options;

namespace RedisInfra.Cli.Takeover;

/// <summary>Reads files that options name.</summary>
internal static class ArgumentFile
{
    /// <summary>The content of a file; null, with a finding, when it can't be read.</summary>
    public static string? Read(Option option, string path, Findings findings)
    {
        try
        {
            return File.ReadAllText(path);
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException or ArgumentException)
        {
            findings.Invalid(
                option.Name, $"{path} can't be read: {failed.Message.TrimEnd('.')}.", "Name a file that you may read.");
            return null;
        }
    }

    /// <summary>The password in the file's first line; null or "", with a finding, when there is none.</summary>
    public static string? ReadPassword(Option option, string path, Findings findings)
    {
        var text = Read(option, path, findings)?.Split('\n')[0].TrimEnd('\r');
        if (text is "")
        {
            findings.Invalid(
                option.Name, $"The first line of {path} is empty.", "Write the password into the first line.");
        }

        return text;
    }
}
