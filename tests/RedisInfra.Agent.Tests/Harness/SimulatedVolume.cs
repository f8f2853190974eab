using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Tests.Harness;

/// <summary>
/// The snapshot and the AOF of a simulated server. The files have the real formats as far as the agent reads them, and
/// the data goes wherever the agent moves a file.
/// </summary>
internal sealed class SimulatedVolume<TData>(MemoryFiles files) where TData : class
{
    private const string SnapshotFile = $"{PodLayout.DataFolder}/dump.rdb";
    private const string AofPart = "appendonly.aof.1.incr.aof";
    private const string AofFile = $"{PodLayout.DataFolder}/appendonlydir/{AofPart}";
    private const string ManifestFile = $"{PodLayout.DataFolder}/appendonlydir/appendonly.aof.manifest";

    /// <summary>The opcodes of an RDB file. A checksum of zeros means that the file has no checksum.</summary>
    private const string Field = "\u00FA", SelectDatabase = "\u00FE\0", End = "\u00FF\0\0\0\0\0\0\0\0";

    private const string Garbage = "garbage";

    private static readonly string[] s_dataFiles = [SnapshotFile, AofFile];

    public TData? Snapshot => (TData?)files.Find(SnapshotFile)?.Data;

    public TData? Aof => files.Find(ManifestFile) is null ? null : (TData?)files.Find(AofFile)?.Data;

    public bool IsDamaged => s_dataFiles.Any(path => files.Find(path) is { } file && HasGarbage(file));

    public void SaveSnapshot(TData data, bool hasKeys, string replicationId = "", long offset = 0)
    {
        var fields = $"{Field}{Encode("repl-id")}{Encode(replicationId)}"
            + $"{Field}{Encode("repl-offset")}{Encode($"{offset}")}";
        var keys = hasKeys ? SelectDatabase : "";
        files.Put(SnapshotFile, new MemoryFile($"REDIS0011{fields}{keys}{End}") { Data = data });
    }

    public void SaveAof(TData data, long bytes)
    {
        files.Put(AofFile, new MemoryFile("*1\r\n$4\r\nPING\r\n") { Length = bytes, Data = data });
        if (files.Find(ManifestFile) is null)
            files.Put(ManifestFile, $"file {AofPart} seq 1 type i\n");
    }

    /// <summary>Spoils the ends of the files, so their heads still look right.</summary>
    public void Damage() => Change(file => HasGarbage(file) ? file.Text : file.Text + Garbage);

    public void Repair() => Change(file => file.Text.Replace(Garbage, "", StringComparison.Ordinal));

    private static bool HasGarbage(MemoryFile file) => file.Text.EndsWith(Garbage, StringComparison.Ordinal);

    private static string Encode(string text) => $"{(char)text.Length}{text}";

    private void Change(Func<MemoryFile, string> newText)
    {
        foreach (var path in s_dataFiles)
        {
            if (files.Find(path) is { } file)
                files.Put(path, file with { Text = newText(file) });
        }
    }
}

/// <summary>How servers keep their data.</summary>
internal enum Persistence
{
    None,
    Snapshots,
    Aof,
}
