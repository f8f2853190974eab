using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;

namespace RedisInfra.Cli.Common.Tools;

/// <summary>Downloads a program of a release, and checks it against the published checksum.</summary>
/// <param name="root">The base URL of all releases.</param>
/// <param name="started">Called whenever the server has begun to send a file.</param>
internal sealed class ReleaseDownload(Uri root, Release release, Action started)
{
    private const UnixFileMode Executable = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
        | UnixFileMode.GroupRead | UnixFileMode.GroupExecute | UnixFileMode.OtherRead | UnixFileMode.OtherExecute;

    /// <summary>The time until an answer begins. It is short, because a firewall may drop packets silently.</summary>
    private static readonly TimeSpan s_answerLimit = TimeSpan.FromSeconds(10);

    /// <summary>Writes the program, or the folder that its release names, into <paramref name="folder"/>.</summary>
    /// <exception cref="HttpRequestException">The server is unreachable, or lacks the file.</exception>
    /// <exception cref="IOException">The download isn't what was published, or can't be saved.</exception>
    public async Task SaveAsync(string program, string folder, CancellationToken cancellationToken)
    {
        var file = release.FileOf(program);
        var target = Path.Combine(folder, program);
        var published = release.Checksums.GetValueOrDefault(file.Name)
            ?? await ReadChecksumAsync(file, cancellationToken);

        await using var download = File.Create($"{target}.download", 1 << 16, FileOptions.DeleteOnClose);
        await GetAsync(file.Path, download, cancellationToken);
        download.Position = 0;
        var actual = Convert.ToHexString(await SHA256.HashDataAsync(download, cancellationToken));
        if (!actual.Equals(published, StringComparison.OrdinalIgnoreCase))
            throw new IOException($"{file.Name} doesn't have the published checksum");

        download.Position = 0;
        if (file.Entry is null)
            await WriteAsync(download, target, cancellationToken);
        else if (Path.GetExtension(file.Name) == ".zip")
            await UnzipAsync(download, file, target, cancellationToken);
        else
            await UnpackAsync(download, file, folder, cancellationToken);
        if (!File.Exists(target))
            throw new IOException($"{file.Name} has no file {program}");
    }

    private static async Task UnzipAsync(
        Stream archive, ReleaseFile file, string target, CancellationToken cancellationToken)
    {
        await using var zip = new ZipArchive(archive, ZipArchiveMode.Read, leaveOpen: true);
        if (zip.GetEntry(file.Entry!) is not { } entry)
            return;
        await using var content = await entry.OpenAsync(cancellationToken);
        await WriteAsync(content, target, cancellationToken);
    }

    // Only the last part of an entry's name is used, so the archive can't write outside the folder.
    private static async Task UnpackAsync(
        Stream archive, ReleaseFile file, string folder, CancellationToken cancellationToken)
    {
        await using var tar = new TarReader(new GZipStream(archive, CompressionMode.Decompress, leaveOpen: true));
        while (await tar.GetNextEntryAsync(copyData: false, cancellationToken) is { } entry)
        {
            if (file.Wants(entry.Name) && entry.DataStream is { } content)
                await WriteAsync(content, Path.Combine(folder, Path.GetFileName(entry.Name)), cancellationToken);
        }
    }

    private static async Task WriteAsync(Stream content, string target, CancellationToken cancellationToken)
    {
        await using var output = File.Create(target);
        await content.CopyToAsync(output, cancellationToken);
        output.Flush(flushToDisk: true);
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(target, Executable);
    }

    private async Task<string> ReadChecksumAsync(ReleaseFile file, CancellationToken cancellationToken)
    {
        using var checksums = new MemoryStream();
        await GetAsync(file.ChecksumPath, checksums, cancellationToken);
        return file.ChecksumIn(System.Text.Encoding.UTF8.GetString(checksums.ToArray()))
            ?? throw new IOException($"{file.ChecksumPath} has no checksum for {file.Name}");
    }

    private async Task GetAsync(string path, Stream target, CancellationToken cancellationToken)
    {
        // The messages leave out most of the URL, because a mirror's URL may contain a password.
        var failure = $"{Path.GetFileName(path)} can't be read";
        using var http = new HttpClient { Timeout = s_answerLimit };
        try
        {
            using var response = await http.GetAsync(
                new Uri(root, path), HttpCompletionOption.ResponseHeadersRead, cancellationToken);
            if (!response.IsSuccessStatusCode)
                throw new HttpRequestException($"the server answers {(int)response.StatusCode}");

            started();
            await response.Content.CopyToAsync(target, cancellationToken);
        }
        catch (HttpRequestException failed)
        {
            throw new HttpRequestException($"{failure}: {failed.GetBaseException().Message}", failed);
        }
        catch (TaskCanceledException late) when (late.InnerException is TimeoutException)
        {
            throw new HttpRequestException($"{failure}: {root.Host} doesn't answer", late);
        }
    }
}
