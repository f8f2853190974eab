using System.Globalization;
using RedisInfra.Agent.Pods;

namespace RedisInfra.Agent.Storage;

/// <summary>
/// The folders that a Redis server's files have had: first the data folder itself, then its subfolders generation-1,
/// generation-2 and so on. Only the last one counts. A process that has lost the lease can still reach its files after
/// they were renamed or linked, so the next generation is a copy.
/// </summary>
/// <param name="pod">This pod.</param>
/// <param name="root">The data folder.</param>
internal sealed class Generations(Pod pod, string root)
{
    private const string Prefix = "generation-";
    private const string DraftPrefix = "draft-";
    private const string Temporary = "temp-*";

    /// <summary>What the server and its agent read. The kept flushes are in the folder of the AOF.</summary>
    private static readonly string[] s_copied =
        ["dump.rdb", "appendonly.aof", "appendonlydir", "nodes.conf", "redisinfra-*"];

    private readonly IFiles _files = pod.Files;

    /// <summary>The folder with the files that count.</summary>
    public string FindCurrent() => PathOf(FindNumber());

    /// <summary>Copies the current generation. The copy doesn't count before <see cref="Publish"/>.</summary>
    /// <returns>Null if the files have changed meanwhile.</returns>
    /// <exception cref="IOException">The volume has no room, or has failed. No draft is left.</exception>
    public GenerationDraft? Copy()
    {
        // A pod that has lost the lease during its own copy must not publish that copy later.
        foreach (var abandoned in _files.Find(root, $"{DraftPrefix}{Prefix}*"))
            _files.DeleteFolder(abandoned.Path, recursive: true);

        var number = FindNumber();
        var draft = new GenerationDraft(
            PathOf(number), $"{root}/{DraftPrefix}{Prefix}{Guid.NewGuid():N}", PathOf(number + 1));
        try
        {
            CopyFiles(draft);
        }
        catch (FileNotFoundException)
        {
            return null;
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            _files.DeleteFolder(draft.Path, recursive: true);
            throw;
        }

        // What the former server appends does no harm, but its rewrite of the AOF replaces the parts.
        return NamesIn(draft.Path).SequenceEqual(NamesIn(draft.Source)) ? draft : null;
    }

    /// <summary>Makes a copy the current generation, in one rename.</summary>
    public void Publish(GenerationDraft draft) => _files.Move(draft.Path, draft.Destination);

    /// <summary>Deletes the originals of a published copy. Files that somebody else has put there stay.</summary>
    public void DeleteSource(GenerationDraft draft)
    {
        foreach (var entry in _files.Find(draft.Source, [.. s_copied, Temporary]))
        {
            if (entry.IsFolder)
                _files.DeleteFolder(entry.Path, recursive: true);
            else
                _files.Delete(entry.Path);
        }

        if (_files.List(draft.Source).Count == 0)
            _files.DeleteFolder(draft.Source, recursive: false);
    }

    private void CopyFiles(GenerationDraft draft)
    {
        // A kept flush has hard links to parts of the AOF, which must not take their room twice.
        var originals = FilesIn(draft.Source).ToLookup(file => (file.Name, file.Length, file.Modified));
        var neededBytes = originals.Sum(links => links.Key.Length);
        if (neededBytes >= _files.MeasureVolume(root).FreeBytes)
            throw new IOException($"the volume has no room for {neededBytes} bytes");

        _files.CreateFolder(draft.Path);
        foreach (var links in originals)
        {
            var copies = links.Select(file => draft.Path + file.Path[draft.Source.Length..]).ToList();
            copies.ForEach(copy => _files.CreateFolder(Path.GetDirectoryName(copy)!));
            _files.Copy(links.First().Path, copies[0]);
            foreach (var link in copies.Skip(1))
                _files.Link(copies[0], link);
        }
    }

    private IEnumerable<string> NamesIn(string generation) =>
        FilesIn(generation).Select(file => file.Path[generation.Length..]).Order(StringComparer.Ordinal);

    private IEnumerable<FileEntry> FilesIn(string generation) => _files.Find(generation, s_copied).SelectMany(FilesOf);

    private IEnumerable<FileEntry> FilesOf(FileEntry entry) => entry.IsFolder
        ? _files.List(entry.Path).Where(child => !child.Matches(Temporary)).SelectMany(FilesOf)
        : [entry];

    private string PathOf(int number) => number == 0 ? root : $"{root}/{Prefix}{number}";

    private int FindNumber() => _files.Find(root, $"{Prefix}*").Select(NumberOf).DefaultIfEmpty().Max();

    /// <summary>0 for another name, such as that of a user's own copy.</summary>
    private static int NumberOf(FileEntry entry) =>
        int.TryParse(entry.Name[Prefix.Length..], NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : 0;
}

/// <param name="Source">The generation that was copied.</param>
/// <param name="Path">The folder with the copy.</param>
/// <param name="Destination">The name that the folder gets as the next generation.</param>
internal sealed record GenerationDraft(string Source, string Path, string Destination);
