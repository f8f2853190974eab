using System.Security.Cryptography;
using System.Text;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;

namespace RedisInfra.Cli.Backups;

/// <summary>
/// This machine's side of a <see cref="BackupTransfer"/>. It overwrites nothing, and the backup's folder only gets its
/// final name when all files are complete.
/// </summary>
/// <param name="parent">The folder in which the backup's folder is created.</param>
internal sealed class BackupDownload(string parent)
{
    private const int BufferBytes = 256 * 1024;

    private readonly byte[] _secret = RandomNumberGenerator.GetBytes(BackupTransfer.TokenBytes);

    /// <summary>The digest of this process's random token, by which the Job recognizes this process.</summary>
    public string Digest => BackupTransfer.Digest(_secret);

    /// <summary>The folder of the backup; null until the Job has named the backup.</summary>
    public string? Folder { get; private set; }

    /// <summary>Gets the share of the bytes that have arrived, from 0 to 1.</summary>
    public Action<double>? Progress { get; set; }

    /// <exception cref="IOException">The tunnel broke, or the disk is full.</exception>
    /// <exception cref="DiagnosticException">A file is damaged, or the folder can't be created.</exception>
    public async Task ReceiveAsync(Stream tunnel, CancellationToken cancellationToken)
    {
        await tunnel.WriteAsync(_secret, cancellationToken);
        var (id, manifest) = await ReadDescriptionAsync(tunnel, cancellationToken);
        Folder = Path.GetFullPath(id, Path.GetFullPath(parent));
        var partial = CreatePartialFolder(Folder);
        try
        {
            var buffer = new byte[BufferBytes];
            var totalBytes = manifest.Files.Sum(file => file.Bytes);
            var receivedBytes = 0L;
            foreach (var file in manifest.Files)
            {
                await using var copy = new FileStream(Path.Combine(partial, file.Name), FileMode.CreateNew);
                while (copy.Position < file.Bytes)
                {
                    var chunk = buffer.AsMemory(0, (int)Math.Min(BufferBytes, file.Bytes - copy.Position));
                    await tunnel.ReadExactlyAsync(chunk, cancellationToken);
                    await copy.WriteAsync(chunk, cancellationToken);
                    receivedBytes += chunk.Length;
                    Progress?.Invoke((double)receivedBytes / totalBytes);
                }

                copy.Flush(flushToDisk: true);
                if (SnapshotFormat.Sha256(copy) != file.Sha256)
                    throw BackupTransfer.Failure(id, $"{file.Name} has changed since it was stored");
            }

            await File.WriteAllTextAsync(
                Path.Combine(partial, BackupManifest.FileName),
                Document.WriteIndented(manifest with { IsEncrypted = false, KeyFingerprint = null }),
                cancellationToken);
            Directory.Move(partial, Folder);
        }
        catch
        {
            Directory.Delete(partial, recursive: true);
            throw;
        }

        await tunnel.WriteAsync(new byte[1], cancellationToken);
    }

    /// <summary>
    /// Reads the backup's id and manifest. Anybody who can write to the backup storage can choose the file names, so a
    /// name that leads out of the folder is refused.
    /// </summary>
    private static async Task<(string Id, BackupManifest Manifest)> ReadDescriptionAsync(
        Stream tunnel, CancellationToken cancellationToken)
    {
        var line = await ReadLineAsync(tunnel, cancellationToken);
        if (Document.Read<StoredBackup>(line).OrFail("the Job's answer") is not { Manifest: { } manifest } backup)
            throw new IOException("the Job has sent no manifest");
        if (!manifest.Files.Select(file => file.Name).Append(backup.Id).All(ManifestRules.IsFileName))
            throw BackupTransfer.Failure(backup.Id, "its manifest names a file in another folder");
        return (backup.Id, manifest);
    }

    /// <summary>Reads byte by byte, because the files follow the line in the same stream.</summary>
    private static async Task<string> ReadLineAsync(Stream tunnel, CancellationToken cancellationToken)
    {
        List<byte> line = [];
        var next = new byte[1];
        while (next[0] != '\n')
        {
            await tunnel.ReadExactlyAsync(next, cancellationToken);
            line.Add(next[0]);
        }

        return Encoding.UTF8.GetString([.. line]);
    }

    /// <summary>Only this user may read the folder, because the files aren't encrypted.</summary>
    private static string CreatePartialFolder(string folder)
    {
        if (Path.Exists(folder))
            throw Refusal("it already exists");
        var suffix = Guid.NewGuid().ToString("N")[..6];
        var partial = $"{folder}.partial-{suffix}";
        try
        {
            if (OperatingSystem.IsWindows())
                return Directory.CreateDirectory(partial).FullName;
            var onlyUser = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
            return Directory.CreateDirectory(partial, onlyUser).FullName;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw Refusal(exception.Message.TrimEnd('.'));
        }

        DiagnosticException Refusal(string why) => new(CommandLineErrors.InvalidOption.At(
            folder, $"The folder can't be created: {why}.", remedy: "Choose another folder with --to."));
    }
}
