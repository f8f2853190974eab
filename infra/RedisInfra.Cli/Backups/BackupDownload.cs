using System.Security.Cryptography;
using System.Text;
using RedisInfra.Model.Backups;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;

namespace RedisInfra.Cli.Backups;

/// <summary>
/// This machine's side of a <see cref="BackupTransfer"/>. It overwrites nothing, and the folder of the backup only
/// gets its name when all files are whole.
/// </summary>
/// <param name="parent">The folder in which that of the backup is created.</param>
internal sealed class BackupDownload(string parent)
{
    private const int BufferBytes = 256 * 1024;

    private readonly byte[] _token = RandomNumberGenerator.GetBytes(BackupTransfer.TokenBytes);

    /// <summary>What the Job needs to recognize this process.</summary>
    public string Digest => BackupTransfer.Digest(_token);

    /// <summary>The folder of the backup; null until the Job has said which one it is.</summary>
    public string? Folder { get; private set; }

    /// <summary>Gets the share of the bytes that have arrived, from 0 to 1.</summary>
    public Action<double>? Progress { get; set; }

    /// <exception cref="IOException">The tunnel broke, or the disk is full.</exception>
    /// <exception cref="DiagnosticException">A file is damaged, or the folder can't be created.</exception>
    public async Task ReceiveAsync(Stream tunnel, CancellationToken token)
    {
        await tunnel.WriteAsync(_token, token);
        var (id, manifest) = await DescriptionAsync(tunnel, token);
        var partial = Begin(Folder = Path.GetFullPath(id, Path.GetFullPath(parent)));
        try
        {
            var (buffer, done, all) = (new byte[BufferBytes], 0.0, manifest.Files.Sum(file => file.Bytes));
            foreach (var file in manifest.Files)
            {
                await using var copy = new FileStream(Path.Combine(partial, file.Name), FileMode.CreateNew);
                while (Math.Min(BufferBytes, file.Bytes - copy.Position) is > 0 and var count)
                {
                    await tunnel.ReadExactlyAsync(buffer.AsMemory(0, (int)count), token);
                    await copy.WriteAsync(buffer.AsMemory(0, (int)count), token);
                    Progress?.Invoke((done += count) / all);
                }

                copy.Flush(flushToDisk: true);
                if (SnapshotFormat.Sha256(copy) != file.Sha256)
                    throw BackupTransfer.Failure(id, $"{file.Name} has changed since it was stored");
            }

            await File.WriteAllTextAsync(
                Path.Combine(partial, BackupManifest.FileName),
                BackupJson.Write(manifest with { IsEncrypted = false }), token);
            Directory.Move(partial, Folder);
        }
        catch
        {
            Directory.Delete(partial, recursive: true);
            throw;
        }

        await tunnel.WriteAsync(new byte[1], token);
    }

    /// <summary>Whoever can write to the target chooses the names, so none may lead out of the folder.</summary>
    private static async Task<(string Id, BackupManifest Manifest)> DescriptionAsync(
        Stream tunnel, CancellationToken token)
    {
        var (line, next) = (new List<byte>(), new byte[1]);
        for (; next[0] != '\n'; line.Add(next[0]))
            await tunnel.ReadExactlyAsync(next, token);
        if (BackupJson.Read<StoredBackup>(Encoding.UTF8.GetString([.. line])) is not { Manifest: { } manifest } backup)
            throw new IOException("the Job has sent no manifest");
        return manifest.Files.Select(file => file.Name).Append(backup.Id).All(IsPlain) ? (backup.Id, manifest)
            : throw BackupTransfer.Failure(backup.Id, "its manifest names a file in another folder");

        static bool IsPlain(string name) => name is [not '.', ..] && name == Path.GetFileName(name);
    }

    /// <summary>Creates a folder beside the final one that only this user can read: the files aren't encrypted.
    /// </summary>
    private static string Begin(string folder)
    {
        if (Path.Exists(folder))
            throw Refusal("it already exists");
        var partial = $"{folder}.partial-{$"{Guid.NewGuid():N}"[..6]}";
        try
        {
            return (OperatingSystem.IsWindows() ? Directory.CreateDirectory(partial) : Directory.CreateDirectory(
                partial, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute)).FullName;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw Refusal(exception.Message.TrimEnd('.'));
        }

        DiagnosticException Refusal(string why) => new(BackupErrors.InvalidArgument.At(
            folder, $"The folder can't be created: {why}.", remedy: "Choose another folder with --to."));
    }
}
