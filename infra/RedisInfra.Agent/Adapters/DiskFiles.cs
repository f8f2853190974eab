using System.Text;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Adapters;

internal sealed class DiskFiles : IFiles
{
    private const int ReadBufferBytes = 64 * 1024;
    private const int MaxListAttempts = 3;

    private static readonly FileStreamOptions s_privateFile = new()
    {
        Mode = FileMode.Create,
        Access = FileAccess.Write,
        UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
    };

    public bool Exists(string path) => Path.Exists(path);

    public string? Read(string path)
    {
        try
        {
            return File.ReadAllText(path);
        }
        catch (Exception exception) when (exception is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    public Stream OpenRead(string path) =>
        new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite, ReadBufferBytes);

    public string? ReadLink(string path) => new FileInfo(path).LinkTarget;

    public IReadOnlyList<FileEntry> List(string folder)
    {
        var entries = new DirectoryInfo(folder).GetFileSystemInfos();
        // A running server may rename a temporary file before its size is read. The new name must not be missed.
        for (var attempt = 1; attempt < MaxListAttempts && !entries.All(entry => entry.Exists); attempt++)
            entries = new DirectoryInfo(folder).GetFileSystemInfos();
        return Array.ConvertAll(entries, entry => new FileEntry(
            $"{folder}/{entry.Name}", entry is DirectoryInfo, (entry as FileInfo)?.Length ?? 0,
            entry.LastWriteTimeUtc));
    }

    public IReadOnlyList<string> ListFileNames(string folder) =>
        Array.ConvertAll(Directory.GetFiles(folder), file => Path.GetFileName(file));

    public void Write(string path, string text)
    {
        var draft = $"{path}.new";
        using (var file = new FileStream(draft, s_privateFile))
        {
            file.Write(Encoding.UTF8.GetBytes(text));
            file.Flush(flushToDisk: true);
        }

        File.Move(draft, path, overwrite: true);
    }

    public void Overwrite(string path, string text)
    {
        using var file = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite);
        RandomAccess.Write(file, Encoding.UTF8.GetBytes(text), fileOffset: 0);
    }

    public void WriteEmpty(string path) => File.WriteAllBytes(path, []);

    public void Probe(string path)
    {
        using var file = File.Create(path, bufferSize: 1, FileOptions.DeleteOnClose);
        file.Flush(flushToDisk: true);
    }

    public DiskUse MeasureVolume(string folder)
    {
        var volume = new DriveInfo(folder);
        return new(volume.TotalSize, volume.AvailableFreeSpace);
    }

    public void Copy(string source, string destination, (long Start, long End) omitted)
    {
        using var original = OpenRead(source);
        using var copy = File.Create(destination);
        var buffer = new byte[ReadBufferBytes];
        while (copy.Position < omitted.Start)
        {
            var chunk = buffer.AsSpan(0, (int)Math.Min(buffer.Length, omitted.Start - copy.Position));
            original.ReadExactly(chunk);
            copy.Write(chunk);
        }

        original.Position = omitted.End;
        original.CopyTo(copy);
        copy.Flush(flushToDisk: true);
        File.SetLastWriteTimeUtc(destination, File.GetLastWriteTimeUtc(source));
    }

    public void Link(string source, string destination) => SystemCalls.CreateHardLink(source, destination);

    public void Truncate(string path, long length)
    {
        using var file = File.OpenWrite(path);
        file.SetLength(length);
        file.Flush(flushToDisk: true);
    }

    public void Move(string source, string destination)
    {
        if (Directory.Exists(source))
            Directory.Move(source, destination);
        else
            File.Move(source, destination, overwrite: true);
    }

    public void Delete(string path) => File.Delete(path);

    public void CreateFolder(string path) => Directory.CreateDirectory(path);

    public void DeleteFolder(string path, bool recursive)
    {
        if (Directory.Exists(path))
            Directory.Delete(path, recursive);
    }
}
