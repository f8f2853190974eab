using System.IO.Enumeration;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>The server's files on the volume.</summary>
internal sealed class DataFolder(string path)
{
    /// <summary>What a killed server was writing. Redis only uses such a file after renaming it.</summary>
    private static readonly string[] s_temporary =
        ["temp-rewriteaof-*.aof", "temp-appendonly.aof.*", "nodes.conf.tmp-*"];

    private string Snapshot => $"{path}/dump.rdb";

    private string Log => $"{path}/appendonlydir";

    private string DeletedLog => $"{Log}.deleted";

    private string Manifest => $"{Log}/appendonly.aof.manifest";

    /// <summary>Exists while the first append-only file is written. Until then, the snapshot has all data.</summary>
    private string LogBegun => $"{path}/redisinfra-log-begun";

    /// <summary>Its time is when the append-only file was switched off by hand, on the clock of the volume.</summary>
    private string LogEnded => $"{path}/redisinfra-log-ended";

    private string FenceFile => $"{path}/redisinfra-fence";

    /// <summary>The fence of a takeover that the server last had; null if it had none.</summary>
    public WriteFence? Fence
    {
        get => WriteFence.In(ConfigText.Settings(Pod.Read(FenceFile) ?? ""));
        set
        {
            if (value is not null)
                Pod.Write(FenceFile, value.Config);
            else if (File.Exists(FenceFile))
                File.Delete(FenceFile);
        }
    }

    /// <summary>Differs when a file has changed.</summary>
    public string Fingerprint =>
        string.Join('\n', All().Select(file => $"{file.Name} {file.Length} {file.LastWriteTimeUtc.Ticks}").Order());

    /// <exception cref="IOException">It can't be read. That must never look like a folder without files.</exception>
    public DataFiles List()
    {
        var files = All();
        var parts = files.FindAll(file => file.DirectoryName == Log && file.Length > 0 && !IsTemporary(file.Name));
        return new(TimeOf(Snapshot) is not null, TimeOf(Manifest) is not null)
        {
            HasLooseParts = parts.Count > 0 && TimeOf(Manifest) is null && TimeOf(LogBegun) is null,
            IsLogOutdated = parts.Count > 0 && TimeOf(Snapshot) >= TimeOf(LogEnded)
                && parts.TrueForAll(part => part.LastWriteTimeUtc <= TimeOf(LogEnded)),
        };

        DateTime? TimeOf(string name) => files.Find(file => file.FullName == name)?.LastWriteTimeUtc;
    }

    /// <summary>Notes what a server starts with, or that it is done. What an earlier attempt has left goes.</summary>
    public void Note(Conversion conversion)
    {
        File.Delete(LogEnded);
        if (File.Exists(LogBegun))
        {
            if (!List().HasLog && Directory.Exists(Log))
                DeleteLog();
            File.Delete(LogBegun);
        }

        if (conversion == Conversion.ToLog)
            File.WriteAllBytes(LogBegun, []);
    }

    public void NoteEndOfLog()
    {
        File.Delete(LogEnded);
        File.WriteAllBytes(LogEnded, []);
    }

    public void SetLogAside() => AsideFolder.Move(path, "outdated", Log);

    /// <summary>Only while no server runs. Files that stay do no harm, and the volume may be read-only.</summary>
    public void DeleteTemporaryFiles()
    {
        try
        {
            foreach (var file in All().Where(file => IsTemporary(file.Name)))
                file.Delete();
            if (Directory.Exists(DeletedLog))
                Directory.Delete(DeletedLog, recursive: true);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            Agent.Log.Write("keep", $"temporary files can't be deleted: {exception.Message}");
        }
    }

    /// <summary>Renames it first, so that no server finds a part of it.</summary>
    public void DeleteLog()
    {
        Directory.Move(Log, DeletedLog);
        Directory.Delete(DeletedLog, recursive: true);
    }

    /// <summary>Reads the files that a server loads.</summary>
    public FileCheck Check(bool loadsTruncated)
    {
        var files = List();
        if (files.HasLooseParts)
            return new FileCheck("the manifest of the append-only file is missing");
        if (files.HasLog)
        {
            return LogFormat.Check(
                File.ReadAllText(Manifest), name => File.Exists($"{Log}/{name}") ? Open($"{Log}/{name}") : null,
                loadsTruncated);
        }

        using var snapshot = files.HasSnapshot ? Open(Snapshot) : null;
        return snapshot is null || SnapshotFormat.IsIntact(snapshot)
            ? FileCheck.Intact : new FileCheck("the snapshot can't be read");
    }

    /// <summary>Cuts a part of the append-only file off, after copying all files.</summary>
    /// <returns>The folder with the copy.</returns>
    /// <exception cref="IOException">Nothing was changed.</exception>
    public string Cut(string part, long length)
    {
        var copy = AsideFolder.Create(path, "damaged");
        try
        {
            Directory.CreateDirectory(copy + Log[path.Length..]);
            foreach (var file in All().Where(file => file.FullName == Snapshot || file.DirectoryName == Log))
            {
                using var written = File.Create(copy + file.FullName[path.Length..]);
                using (var read = file.OpenRead())
                    read.CopyTo(written);
                written.Flush(flushToDisk: true);
            }
        }
        catch (IOException)
        {
            Directory.Delete(copy, recursive: true);
            throw;
        }

        using var damaged = File.OpenWrite($"{Log}/{part}");
        damaged.SetLength(length);
        damaged.Flush(flushToDisk: true);
        return copy;
    }

    /// <summary>Moves all files away. The snapshot is first: without the append-only file it would be loaded.</summary>
    /// <returns>The folder with the files.</returns>
    public string SetAside() => AsideFolder.Move(path, "damaged", Snapshot, Log);

    private static bool IsTemporary(string name) =>
        (name is ['t', 'e', 'm', 'p', '-', >= '0' and <= '9', ..] && name.EndsWith(".rdb", StringComparison.Ordinal))
        || s_temporary.Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, name));

    private static FileStream Open(string file) =>
        new(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite, bufferSize: 64 * 1024);

    private List<FileInfo> All()
    {
        var entries = new DirectoryInfo(path).GetFileSystemInfos();
        return
        [
            .. entries.OfType<FileInfo>(),
            .. entries.OfType<DirectoryInfo>().Where(one => one.FullName == Log).SelectMany(log => log.GetFiles()),
        ];
    }
}
