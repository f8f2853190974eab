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
    private readonly Dictionary<string, FlushFinder> _finders = [];

    /// <summary>The linked parts, with lengths up to which they have no flush that wasn't noticed.</summary>
    private List<AofPart> _followed = [];

    /// <summary>The bytes of the linked parts in which no new flush can be.</summary>
    public long KnownBytes => _followed.Sum(part => part.Length);

    public bool IsFollowing => _followed.Count > 0;

    private string CurrentFolder => $"{data.AofFolder}/current";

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
            _files.CreateFolder(CurrentFolder);
            names.ForEach(LinkPart);
        }

        _followed = parts;
    }

    public void Unfollow()
    {
        _followed = [];
        _finders.Clear();
        _files.DeleteFolder(CurrentFolder, recursive: true);
    }

    /// <summary>The flushes that weren't noticed yet. Their positions count from the start of the first part.</summary>
    public List<AofFlush> FindNewFlushes()
    {
        LinkNewParts();
        List<AofFlush> flushes = [];
        var offset = 0L;
        foreach (var (name, known) in _followed)
        {
            using var file = _files.OpenRead($"{CurrentFolder}/{name}");
            var finder = _finders[name] = _finders.GetValueOrDefault(name) ?? new();
            if (file.Length > known)
            {
                flushes.AddRange(finder.ReadOn(file).Where(flush => flush.Start >= known)
                    .Select(flush => flush with { Start = offset + flush.Start }));
            }

            offset += file.Length;
        }

        return flushes;
    }

    /// <summary>Keeps the linked parts for a flush that they contain.</summary>
    public NotedFlush Keep(NotedFlush flush)
    {
        flush = flush with { Parts = _followed.ConvertAll(part => part.Name) };
        Write(CurrentFolder, flush);
        DeleteKept();
        _files.Move(CurrentFolder, KeptFolder);
        Unfollow();
        return flush;
    }

    public void Save(NotedFlush flush) => Write(KeptFolder, flush);

    /// <summary>The flush whose parts are kept; null if there is none.</summary>
    public NotedFlush? ReadKept()
    {
        var stored = Document.Read<NotedFlush>(_files.Read($"{KeptFolder}/{Record}"));
        if (stored.Flaw is not { } flaw)
            return stored.Value;

        // The parts may be the last copy of some keys, so they only give way to a flush that can be undone.
        var notedAt = _files.List(KeptFolder).First(file => file.Name == Record).Modified;
        return new(notedAt, Databases: [], new("", 0, "", 0))
        {
            Parts = [.. _files.ListFileNames(KeptFolder).Except([Record])],
            WhyNotKept = $"{KeptFolder}/{Record} {flaw}",
        };
    }

    /// <summary>Whether the kept parts have all bytes up to their flush.</summary>
    public bool AreComplete(NotedFlush flush) =>
        flush.Parts.Prepend(Record).All(name => _files.Exists($"{KeptFolder}/{name}"))
        && flush.Parts.Sum(name => PartOf(KeptFolder, name).Length) >= flush.Data.Bytes;

    /// <summary>The bytes of the kept parts that the server's own AOF no longer has.</summary>
    public long ExtraBytes(NotedFlush flush) => flush.Parts.Where(name => !_files.Exists($"{data.AofFolder}/{name}"))
        .Sum(name => PartOf(KeptFolder, name).Length);

    public void DeleteKept() => _files.DeleteFolder(KeptFolder, recursive: true);

    /// <summary>The kept parts. A server can load them as one file.</summary>
    public List<string> PathsOf(NotedFlush flush) => [.. flush.Parts.Select(name => $"{KeptFolder}/{name}")];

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

    private void Write(string folder, NotedFlush flush) =>
        _files.Write($"{folder}/{Record}", Document.Write(flush));

    private void LinkPart(string name) => _files.Link($"{data.AofFolder}/{name}", $"{CurrentFolder}/{name}");

    private AofPart PartOf(string folder, string name)
    {
        using var file = _files.OpenRead($"{folder}/{name}");
        return new(name, file.Length);
    }
}

internal sealed record AofPart(string Name, long Length);
