using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Redis.Files;

namespace RedisInfra.Agent.Servers;

/// <summary>
/// Hard links to the parts of an AOF, which outlast a rewrite. They are inside the AOF's folder, so whatever erases or
/// moves that folder takes them along. The links to the current parts take no room. They exist because a rewrite can
/// delete a flush from the AOF before the agent has noticed it.
/// </summary>
internal sealed class AofLinks(Pod pod, DataFolder data)
{
    private const string Record = "flush.json";

    private readonly IFiles _files = pod.Files;
    private FlushFinder _finder = new();

    /// <summary>The linked parts, with lengths up to which they have no flush that wasn't noticed.</summary>
    private List<AofPart> _followed = [];

    /// <summary>An earlier agent may have left links.</summary>
    private bool _mayHaveLinks = true;

    public bool IsFollowing => _followed.Count > 0;

    private string CurrentFolder => $"{data.AofFolder}/current";

    /// <summary>It has a folder for each flush, with the flush's id as its name.</summary>
    private string KeptFolder => $"{data.AofFolder}/before-flush";

    /// <summary>The parts that the server would load now; none if it has no AOF.</summary>
    public List<AofPart> ReadParts()
    {
        var names = AofFormat.PartsIn(_files.Read(data.AofManifest) ?? "") ?? [];
        return names.ConvertAll(name => PartOf(data.AofFolder, name));
    }

    /// <summary>Links these parts, and lets go of all other parts.</summary>
    public void Follow(List<AofPart> parts)
    {
        var names = parts.ConvertAll(part => part.Name);
        if (!names.SequenceEqual(_followed.Select(part => part.Name)))
        {
            Unfollow();
            _mayHaveLinks = true;
            _files.CreateFolder(CurrentFolder);
            names.ForEach(LinkPart);
        }

        _followed = [.. parts];
    }

    public void Unfollow()
    {
        _followed = [];
        _finder = new();
        if (_mayHaveLinks)
            _files.DeleteFolder(CurrentFolder, recursive: true);
        _mayHaveLinks = false;
    }

    /// <summary>The flushes that weren't noticed yet. Their positions count from the start of the first part.</summary>
    public List<AofFlush> FindNewFlushes()
    {
        LinkNewParts();
        List<AofFlush> flushes = [];
        var offset = 0L;
        var knownBytes = _followed.Sum(part => part.Length);
        foreach (var (name, known) in _followed)
        {
            using var file = _files.OpenRead($"{CurrentFolder}/{name}");
            if (file.Length > known)
                flushes.AddRange(_finder.ReadOn(file, offset, knownBytes));
            offset += file.Length;
        }

        return flushes;
    }

    /// <summary>Keeps the linked parts for a flush that they contain.</summary>
    public NotedFlush Link(NotedFlush flush)
    {
        if (!flush.IsKept())
            return flush;
        try
        {
            _files.CreateFolder(FolderOf(flush));
            foreach (var part in _followed)
                _files.Link($"{CurrentFolder}/{part.Name}", $"{FolderOf(flush)}/{part.Name}");
            return flush with { Parts = _followed.ConvertAll(part => part.Name) };
        }
        catch (IOException failure)
        {
            return flush with { WhyNotKept = $"the agent couldn't link the AOF ({failure.Message.TrimEnd('.')})" };
        }
    }

    /// <summary>Stores the note for the next agent, unless the server has no AOF.</summary>
    public void Save(NotedFlush flush)
    {
        if (!_files.Exists(data.AofManifest))
            return;
        _files.CreateFolder(FolderOf(flush));
        _files.Write($"{FolderOf(flush)}/{Record}", Document.Write(flush));
    }

    /// <summary>The stored flushes, the oldest first.</summary>
    public List<NotedFlush> ReadKept() => _files.Exists(KeptFolder)
        ? [.. _files.List(KeptFolder).Where(entry => entry.IsFolder).Select(Read).OrderBy(flush => flush.Time)]
        : [];

    /// <summary>Whether the kept parts have all bytes up to their flush.</summary>
    public bool AreComplete(NotedFlush flush) =>
        PathsOf(flush).TrueForAll(_files.Exists)
        && flush.Parts.Sum(name => PartOf(FolderOf(flush), name).Length) >= flush.Data.Bytes;

    /// <summary>The bytes of the kept parts that the server's own AOF no longer has. Flushes share parts.</summary>
    public long ExtraBytes(IEnumerable<NotedFlush> flushes) => flushes
        .SelectMany(flush => flush.Parts, (flush, name) => (Folder: FolderOf(flush), Name: name))
        .DistinctBy(part => part.Name)
        .Where(part => !_files.Exists($"{data.AofFolder}/{part.Name}"))
        .Sum(part => PartOf(part.Folder, part.Name).Length);

    public void Delete(NotedFlush flush) => _files.DeleteFolder(FolderOf(flush), recursive: true);

    /// <summary>The kept parts. A server can load them as one file.</summary>
    public List<string> PathsOf(NotedFlush flush) => [.. flush.Parts.Select(name => $"{FolderOf(flush)}/{name}")];

    private string FolderOf(NotedFlush flush) => $"{KeptFolder}/{flush.Id}";

    private NotedFlush Read(FileEntry folder)
    {
        var stored = Document.Read<NotedFlush>(_files.Read($"{folder.Path}/{Record}") ?? "");
        if (stored.Value is { } flush && flush.Id == folder.Name)
            return flush;

        // The parts may be the last copy of some keys, so they stay until they expire or the volume needs the room.
        var unreadable = new NotedFlush(folder.Modified, new Dictionary<int, long>(), new("", 0, "", 0))
        {
            Parts = [.. _files.ListFileNames(folder.Path).Except([Record])],
        };
        if (FolderOf(unreadable) != folder.Path)
            _files.Move(folder.Path, FolderOf(unreadable));
        return unreadable with { WhyNotKept = $"{FolderOf(unreadable)}/{Record} {stored.Flaw ?? "is misplaced"}" };
    }

    /// <summary>Each rewrite begins a part with the next number, which continues the part before it.</summary>
    private void LinkNewParts()
    {
        while (_followed[^1].Name.Split('.') is ["appendonly", "aof", var number, "incr", "aof"])
        {
            var next = $"appendonly.aof.{long.Parse(number) + 1}.incr.aof";
            if (!_files.Exists($"{data.AofFolder}/{next}"))
                return;
            LinkPart(next);
            _followed.Add(new(next, Length: 0));
        }
    }

    private void LinkPart(string name) => _files.Link($"{data.AofFolder}/{name}", $"{CurrentFolder}/{name}");

    private AofPart PartOf(string folder, string name)
    {
        using var file = _files.OpenRead($"{folder}/{name}");
        return new(name, file.Length);
    }
}

internal sealed record AofPart(string Name, long Length);
