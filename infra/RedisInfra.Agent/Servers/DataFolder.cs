using System.IO.Enumeration;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Files;

namespace RedisInfra.Agent.Servers;

/// <summary>The server's files on the volume.</summary>
internal sealed class DataFolder(Pod pod)
{
    /// <summary>
    /// The patterns of files that a killed server was still writing. Redis only uses such a file after renaming it.
    /// </summary>
    private static readonly string[] s_temporaryFiles =
        ["temp-rewriteaof-*.aof", "temp-appendonly.aof.*", "nodes.conf.tmp-*"];

    private readonly IFiles _files = pod.Files;
    private readonly string _path = pod.ServerFolder;

    /// <summary>Files that are set aside stay at the top of the volume, whichever folder the server uses.</summary>
    private readonly string _volume = pod.PathOf(PodLayout.DataFolder);

    /// <summary>The line for redis.conf; empty if the server uses the declared folder.</summary>
    public string Config => _path == _volume ? "" : $"dir {ConfigText.Quote(_path)}\n";

    public string NodesFile => $"{_path}/nodes.conf";

    public string ReplicationIdFile => $"{_path}/redisinfra-replication-id";

    public string SnapshotFile => $"{_path}/dump.rdb";

    public string AofFolder => $"{_path}/appendonlydir";

    public string AofManifest => $"{AofFolder}/appendonly.aof.manifest";

    /// <summary>The size of the snapshot and the AOF, including the files that the server is writing.</summary>
    public long Bytes => ListAll().Sum(file => file.Length);

    /// <summary>The names, sizes and times of all files, so the string changes whenever a file changes.</summary>
    public string Fingerprint =>
        string.Join('\n', ListAll().Select(file => $"{file.Name} {file.Length} {file.Modified.Ticks}").Order());

    private string DeletedAofFolder => $"{AofFolder}.deleted";

    /// <summary>
    /// A file that exists while the first AOF is written. Until that AOF is complete, the snapshot has all data.
    /// </summary>
    private string AofBegunMarker => $"{_path}/redisinfra-log-begun";

    /// <summary>
    /// A file whose modification time says when the AOF was switched off by hand, on the clock of the volume.
    /// </summary>
    private string AofEndedMarker => $"{_path}/redisinfra-log-ended";

    private string FenceFile => $"{_path}/redisinfra-fence";

    /// <summary>The fence of a takeover that the server last had; null if it had none.</summary>
    public WriteFence? ReadFence() => WriteFence.In(ConfigText.Settings(_files.Read(FenceFile) ?? ""));

    public void WriteFenceFile(WriteFence? fence)
    {
        if (fence is not null)
            _files.Write(FenceFile, fence.Config);
        else if (_files.Exists(FenceFile))
            _files.Delete(FenceFile);
    }

    /// <exception cref="IOException">The folder can't be read. That must never look like an empty folder.</exception>
    public DataFiles List()
    {
        var files = ListAll();
        var aofParts = files.FindAll(file => IsInAofFolder(file) && file.Length > 0 && !IsTemporary(file.Name));
        var snapshotTime = TimeOf(SnapshotFile);
        var aofEnd = TimeOf(AofEndedMarker);
        var hasManifest = TimeOf(AofManifest) is not null;
        return new(HasSnapshot: snapshotTime is not null, hasManifest)
        {
            HasLooseParts = aofParts.Count > 0 && !hasManifest && TimeOf(AofBegunMarker) is null,
            IsAofOutdated = aofParts.Count > 0 && snapshotTime >= aofEnd
                && aofParts.TrueForAll(part => part.Modified <= aofEnd),
        };

        DateTime? TimeOf(string path) => files.Find(file => file.Path == path)?.Modified;
    }

    /// <summary>
    /// Records which conversion between RDB and AOF is under way, and deletes what an interrupted conversion has left.
    /// </summary>
    public void MarkConversion(Conversion conversion)
    {
        _files.Delete(AofEndedMarker);
        if (_files.Exists(AofBegunMarker))
        {
            if (!List().HasAof && _files.Exists(AofFolder))
                DeleteAof();
            _files.Delete(AofBegunMarker);
        }

        if (conversion == Conversion.ToAof)
            _files.WriteEmpty(AofBegunMarker);
    }

    public void MarkEndOfAof()
    {
        _files.Delete(AofEndedMarker);
        _files.WriteEmpty(AofEndedMarker);
    }

    public void SetAofAside() => AsideFolder.Move(pod, _volume, "outdated", AofFolder);

    /// <summary>
    /// Deletes the files that a killed server was writing. Call it only while no server runs. Errors are only logged,
    /// because the volume may be read-only.
    /// </summary>
    public void DeleteTemporaryFiles()
    {
        try
        {
            foreach (var file in ListAll().Where(file => IsTemporary(file.Name)))
                _files.Delete(file.Path);
            _files.DeleteFolder(DeletedAofFolder, recursive: true);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            pod.Log.Write("keep", $"temporary files can't be deleted: {exception.Message}");
        }
    }

    /// <summary>Deletes the AOF. Its folder is renamed first, so that no server finds a partly deleted AOF.</summary>
    public void DeleteAof()
    {
        _files.Move(AofFolder, DeletedAofFolder);
        _files.DeleteFolder(DeletedAofFolder, recursive: true);
    }

    /// <summary>Reads the files that a server would load.</summary>
    /// <param name="loadsTruncated">The setting aof-load-truncated.</param>
    public FileIntegrity Check(bool loadsTruncated)
    {
        var files = List();
        if (files.HasLooseParts)
            return new FileIntegrity("the manifest of the append-only file is missing");
        if (files.HasAof)
            return AofFormat.Check(_files.ReadRequired(AofManifest), OpenAofPart, loadsTruncated);
        if (!files.HasSnapshot)
            return FileIntegrity.Intact;

        using var snapshot = _files.OpenRead(SnapshotFile);
        return SnapshotFormat.IsIntact(snapshot) ? FileIntegrity.Intact : new("the snapshot can't be read");
    }

    /// <summary>Replaces a part of the AOF with a copy that lacks its <see cref="FileIntegrity.Gap"/>.</summary>
    public void CloseGap((string File, long Start, long End) gap)
    {
        var part = $"{AofFolder}/{gap.File}";
        var draft = $"{AofFolder}/temp-{gap.File}";
        try
        {
            _files.Copy(part, draft, omitted: (gap.Start, gap.End));
            _files.Move(draft, part);
        }
        finally
        {
            _files.Delete(draft);
        }
    }

    /// <summary>Makes the next server append to a new part of the AOF. It leaves a damaged AOF alone.</summary>
    public void BeginAofPart()
    {
        if (!List().HasAof || Check(loadsTruncated: true).Damage is not null)
            return;

        // A server only accepts an incomplete command at the end of the last part.
        if (Check(loadsTruncated: false).Truncation is var (last, length))
            _files.Truncate($"{AofFolder}/{last}", length);
        var (manifest, part) = AofFormat.AddPart(_files.ReadRequired(AofManifest));
        _files.WriteEmpty($"{AofFolder}/{part}");
        _files.Write(AofManifest, manifest);
    }

    /// <summary>Copies all data files, and then truncates one part of the AOF.</summary>
    /// <returns>The folder with the copy.</returns>
    /// <exception cref="IOException">The copy has failed, and nothing was changed.</exception>
    public string TruncateAof(string part, long length)
    {
        var copy = AsideFolder.Create(pod, _volume, "damaged");
        try
        {
            _files.CreateFolder(InCopy(AofFolder));
            foreach (var file in ListAll().Where(file => file.Path == SnapshotFile || IsInAofFolder(file)))
                _files.Copy(file.Path, InCopy(file.Path));
        }
        catch (IOException)
        {
            _files.DeleteFolder(copy, recursive: true);
            throw;
        }

        _files.Truncate($"{AofFolder}/{part}", length);
        return copy;

        string InCopy(string path) => copy + path[_path.Length..];
    }

    /// <summary>
    /// Moves all data files into a subfolder. The snapshot is moved first, because a server that finds no AOF would
    /// load the snapshot.
    /// </summary>
    /// <returns>The folder with the files.</returns>
    public string SetAside() => AsideFolder.Move(pod, _volume, "damaged", SnapshotFile, AofFolder);

    private static bool IsTemporary(string name)
    {
        var isTemporarySnapshot = name is ['t', 'e', 'm', 'p', '-', >= '0' and <= '9', ..]
            && name.EndsWith(".rdb", StringComparison.Ordinal);
        return isTemporarySnapshot
            || s_temporaryFiles.Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, name));
    }

    private bool IsInAofFolder(FileEntry file) => file.Path.StartsWith($"{AofFolder}/", StringComparison.Ordinal);

    private Stream? OpenAofPart(string name) =>
        _files.Exists($"{AofFolder}/{name}") ? _files.OpenRead($"{AofFolder}/{name}") : null;

    private List<FileEntry> ListAll()
    {
        var entries = _files.List(_path);
        var aofParts = entries.Any(entry => entry.IsFolder && entry.Path == AofFolder) ? _files.List(AofFolder) : [];
        return [.. entries.Concat(aofParts).Where(entry => !entry.IsFolder)];
    }
}
