namespace RedisInfra.Cli.Common.Tools;

/// <summary>Where the makers of a tool publish it.</summary>
/// <param name="Url">The base URL of all releases.</param>
/// <param name="MirrorVariable">The environment variable that replaces the base URL.</param>
/// <param name="FileOf">The download that contains a program.</param>
internal sealed record Release(string Url, string MirrorVariable, Func<string, ReleaseFile> FileOf)
{
    /// <summary>
    /// The SHA-256 of downloads by name, as the makers have published it elsewhere. The checksum of any other download
    /// comes from the same server as the download, so it only protects against damage.
    /// </summary>
    public Dictionary<string, string> Checksums { get; init; } = [];
}

/// <summary>One download of a release.</summary>
/// <param name="Path">The file, below the base URL.</param>
/// <param name="ChecksumPath">The file with its SHA-256, below the base URL.</param>
/// <param name="Entry">
/// The program's path if the file is a .tar.gz or .zip; null if the file is the program. In a .tar.gz, a path that ends
/// with a slash stands for all files of that folder.
/// </param>
internal sealed record ReleaseFile(string Path, string ChecksumPath, string? Entry = null)
{
    public string Name => System.IO.Path.GetFileName(Path);

    /// <summary>Whether a path in the archive is <see cref="Entry"/>, or a file directly in that folder.</summary>
    public bool Wants(string path) => path == Entry || path[..(path.LastIndexOf('/') + 1)] == Entry;

    /// <summary>Finds the file's checksum in the output of sha256sum, or in a string that is only a checksum.</summary>
    public string? ChecksumIn(string text)
    {
        foreach (var line in text.Split('\n'))
        {
            var words = line.Split([' ', '\r'], StringSplitOptions.RemoveEmptyEntries);
            if (words is [{ Length: 64 } checksum, .. var names] && names.All(name => name == Name))
                return checksum;
        }

        return null;
    }
}
