using System.Runtime.CompilerServices;
using System.Text;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Tests.Harness;

/// <summary>The files of a simulated pod. A folder exists for as long as it contains a file.</summary>
internal sealed class MemoryFiles(World world) : IFiles
{
    private readonly Dictionary<string, MemoryFile> _files = [];

    /// <summary>The files in /data and /log, if they are on an export that other pods can mount too.</summary>
    public MemoryFiles? Export { get; set; }

    /// <summary>Until then, the agent can't write to the data volume.</summary>
    public long FullUntil { get; set; }

    public bool IsFull => world.Now < FullUntil;

    /// <summary>The agent's calls that have reached the data volume, by the name of the method.</summary>
    public Dictionary<string, int> VolumeCalls { get; } = [];

    public MemoryFile? Find(string path) => At(path).GetValueOrDefault(path);

    /// <summary>Writes a file as the server or the kubelet, for which the volume is never full.</summary>
    public void Put(string path, MemoryFile file) => At(path)[path] = file with { ModifiedMs = world.Now };

    public void Put(string path, string text) => Put(path, new MemoryFile(text));

    public bool Exists(string path)
    {
        Count(path);
        var isFolder = Path.GetFileName(path.AsSpan()) is "appendonlydir" or "conf" or "version-2";
        return isFolder ? PathsIn(path).Count > 0 : EntryOf(path) is not null;
    }

    public string? Read(string path) => EntryOf(Count(path)) is null ? null : At(path)[path].Text;

    public Stream OpenRead(string path) => new MemoryStream(Encoding.Latin1.GetBytes(At(Count(path))[path].Text));

    public string? ReadLink(string path) => Read(path);

    public IReadOnlyList<FileEntry> List(string folder)
    {
        List<FileEntry> entries = [];
        foreach (var path in PathsIn(Count(folder)))
        {
            var slash = path.IndexOf('/', folder.Length + 1);
            var entry = slash < 0 ? EntryOf(path) : new FileEntry(path[..slash], IsFolder: true, 0, default);
            if (entry is not null && !entries.Contains(entry))
                entries.Add(entry);
        }

        return entries;
    }

    public IReadOnlyList<string> ListFileNames(string folder) =>
        [.. List(folder).Where(entry => !entry.IsFolder).Select(entry => entry.Name)];

    public void Write(string path, string text)
    {
        if (IsFull && path.StartsWith(PodLayout.DataFolder, StringComparison.Ordinal))
            throw new IOException("No space left on device", ErrorNumbers.NoSpace);
        Put(path, text);
    }

    public void Overwrite(string path, string text) =>
        Put(path, text + string.Concat((Read(path) ?? "").Skip(text.Length)));

    public void WriteEmpty(string path) => Put(path, "");

    public DiskUse MeasureVolume(string folder) => new(TotalBytes: 1, FreeBytes: IsFull ? 0 : 1);

    public void Probe(string path)
    {
    }

    public void Copy(string source, string destination, (long Start, long End) omitted) =>
        Put(destination, At(source)[source]);

    public void Link(string source, string destination) => Put(destination, At(source)[source]);

    public void Truncate(string path, long length) => throw world.Fail($"the agent has truncated {path} by itself");

    public void Move(string source, string destination)
    {
        // A lease is a file, and its holder relies on this failure. An empty folder doesn't exist here.
        if (Find(Count(source)) is null && source.Contains("/lease/", StringComparison.Ordinal))
            throw new FileNotFoundException(source);
        foreach (var path in PathsIn(source).Append(source))
        {
            if (At(path).Remove(path, out var file))
                At(path)[destination + path[source.Length..]] = file;
        }
    }

    public void Delete(string path) => At(path).Remove(path);

    public void CreateFolder(string path)
    {
    }

    public void DeleteFolder(string path, bool recursive) => PathsIn(Count(path)).ForEach(Delete);

    private string Count(string path, [CallerMemberName] string method = "")
    {
        if (IsOnVolume(path))
            VolumeCalls[method] = VolumeCalls.GetValueOrDefault(method) + 1;
        return path;
    }

    private Dictionary<string, MemoryFile> At(string path) =>
        Export is not null && IsOnVolume(path) ? Export._files : _files;

    private static bool IsOnVolume(string path) =>
        path.StartsWith(PodLayout.DataFolder, StringComparison.Ordinal)
        || path.StartsWith("/log", StringComparison.Ordinal);

    private List<string> PathsIn(string folder)
    {
        var prefix = $"{folder}/";
        return [.. At(folder).Keys.Where(path => path.StartsWith(prefix, StringComparison.Ordinal))];
    }

    private FileEntry? EntryOf(string path) => Find(path) is { } file
        ? world.Deception.File(new(path, false, file.Length, DateTime.UnixEpoch.AddMilliseconds(file.ModifiedMs)))
        : null;
}

/// <param name="Text">The content that the agent reads, with one character for each byte.</param>
internal sealed record MemoryFile(string Text)
{
    public long Length { get; init; } = Text.Length;

    public long ModifiedMs { get; init; }

    /// <summary>What a simulated server loads from this file.</summary>
    public object? Data { get; init; }
}
