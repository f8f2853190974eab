using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;

namespace RedisInfra.Cli.Common.Tools;

/// <summary>Downloads a program of a release, and checks it against the published checksum.</summary>
internal static class ReleaseDownload
{
    private const UnixFileMode Executable = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
        | UnixFileMode.GroupRead | UnixFileMode.GroupExecute | UnixFileMode.OtherRead | UnixFileMode.OtherExecute;

    /// <summary>Writes the program to <paramref name="target"/>, and nothing else.</summary>
    /// <exception cref="IOException">The download failed, or it isn't what was published.</exception>
    public static async Task SaveAsync(
        Uri root, Release release, string program, string target, CancellationToken cancellationToken)
    {
        var file = release.FileOf(program);
        using var http = new HttpClient(new SocketsHttpHandler { ConnectTimeout = TimeSpan.FromSeconds(30) });
        var published = release.Checksums.GetValueOrDefault(file.Name)
            ?? await ReadChecksumAsync(http, root, file, cancellationToken);

        await using var download = File.Create($"{target}.download", 1 << 16, FileOptions.DeleteOnClose);
        await GetAsync(http, new Uri(root, file.Path), download, cancellationToken);
        download.Position = 0;
        var actual = Convert.ToHexString(await SHA256.HashDataAsync(download, cancellationToken));
        if (!actual.Equals(published, StringComparison.OrdinalIgnoreCase))
            throw new IOException($"{file.Name} doesn't have the published checksum");

        download.Position = 0;
        await using var output = File.Create(target);
        if (file.Entry is null)
            await download.CopyToAsync(output, cancellationToken);
        else if (Path.GetExtension(file.Name) == ".zip")
            await UnzipAsync(download, file, output, cancellationToken);
        else
            await UnpackAsync(download, file, output, cancellationToken);
        output.Flush(flushToDisk: true);
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(target, Executable);
    }

    private static async Task<string> ReadChecksumAsync(
        HttpClient http, Uri root, ReleaseFile file, CancellationToken cancellationToken)
    {
        using var checksums = new MemoryStream();
        await GetAsync(http, new Uri(root, file.ChecksumPath), checksums, cancellationToken);
        return file.ChecksumIn(System.Text.Encoding.UTF8.GetString(checksums.ToArray()))
            ?? throw new IOException($"{file.ChecksumPath} has no checksum for {file.Name}");
    }

    private static async Task GetAsync(HttpClient http, Uri url, Stream target, CancellationToken cancellationToken)
    {
        try
        {
            using var response = await http.GetAsync(url, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
            if (!response.IsSuccessStatusCode)
                throw new HttpRequestException($"the server answers {(int)response.StatusCode}");

            await response.Content.CopyToAsync(target, cancellationToken);
        }
        catch (HttpRequestException failed)
        {
            // The message leaves out most of the URL, because a mirror's URL may contain a password.
            throw new IOException($"{url.Segments[^1]} can't be read: {failed.GetBaseException().Message}", failed);
        }
    }

    private static async Task UnzipAsync(
        Stream archive, ReleaseFile file, Stream target, CancellationToken cancellationToken)
    {
        await using var zip = new ZipArchive(archive, ZipArchiveMode.Read, leaveOpen: true);
        var entry = zip.GetEntry(file.Entry!) ?? throw new IOException($"{file.Name} has no file {file.Entry}");
        await using var content = await entry.OpenAsync(cancellationToken);
        await content.CopyToAsync(target, cancellationToken);
    }

    // The names in the archive are only compared, never used as paths, so the archive can't choose where anything is
    // written.
    private static async Task UnpackAsync(
        Stream archive, ReleaseFile file, Stream target, CancellationToken cancellationToken)
    {
        await using var tar = new TarReader(new GZipStream(archive, CompressionMode.Decompress, leaveOpen: true));
        while (await tar.GetNextEntryAsync(copyData: false, cancellationToken) is { } entry)
        {
            if (entry.Name == file.Entry && entry.DataStream is { } content)
            {
                await content.CopyToAsync(target, cancellationToken);
                return;
            }
        }

        throw new IOException($"{file.Name} has no file {file.Entry}");
    }
}
