namespace RedisInfra.Cli.Common.Tools;

/// <summary>One download of a release.</summary>
/// <param name="Path">The file, below the base URL.</param>
/// <param name="ChecksumPath">The file with its SHA-256, below the base URL.</param>
/// <param name="Entry">The program's path if the file is a .tar.gz archive; null if the file is the program.</param>
internal sealed record ReleaseFile(string Path, string ChecksumPath, string? Entry = null)
{
    public string Name => System.IO.Path.GetFileName(Path);

    /// <summary>Finds its checksum in the output of sha256sum, or in a text that is only a checksum.</summary>
    public string? ChecksumIn(string text) => text.Split('\n')
        .Select(line => line.Split([' ', '\r'], StringSplitOptions.RemoveEmptyEntries))
        .FirstOrDefault(words => words is [{ Length: 64 }, .. var names] && names.All(name => name == Name))?[0];
}
