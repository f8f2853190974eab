using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>Checks before the first write that the servers can read every key, and have memory for all keys.</summary>
internal sealed class RestoreSurvey(BackupSettings settings, RestoreSource source, RestoreTarget target)
{
    /// <summary>The estimated size from which the temporary server is asked how much memory a key takes.</summary>
    private const long MeasuredBytes = 64 << 10;

    /// <summary>Roughly what a server needs for a key beside its name and its value.</summary>
    private const int MemoryPerKey = 48;

    private readonly double[] _memory = new double[target.Masters.Count];
    private readonly long[] _keys = new long[target.Masters.Count];
    private readonly List<RestoreTrials> _trials =
        [.. target.Masters.Select((_, i) => new RestoreTrials(settings, target, i))];
    private readonly Dictionary<(int File, long Offset), SnapshotKey> _largeKeys = [];

    /// <summary>The libraries of functions of all files.</summary>
    public List<FunctionLibrary> Libraries { get; } = [];

    /// <summary>For each master, <see cref="RestoreRoom.WasAsFull"/>.</summary>
    public List<bool> WereAsFull { get; } = [];

    /// <summary>The files by their index, as the temporary server has found them.</summary>
    public Dictionary<int, BackupFile> Files { get; } = [];

    public RestoreRoom Room => new(
        settings, source.Files.Backup?.Id, [.. source.Files.All.Select((file, i) => Files.GetValueOrDefault(i, file))]);

    /// <summary>The keys that are <see cref="KeyTransfer.Large"/>, with the largest first.</summary>
    public IEnumerable<(int File, SnapshotKey Key)> LargeKeys => _largeKeys
        .OrderByDescending(entry => entry.Value.Value.Bytes).Select(entry => (entry.Key.File, entry.Value));

    public bool IsAmongLargeKeys(int file, SnapshotKey key) => _largeKeys.ContainsKey((file, key.Value.Offset));

    /// <param name="indexes">The files to check.</param>
    /// <exception cref="DiagnosticException">All reasons why the restore can't be done.</exception>
    public async Task RunAsync(IReadOnlyList<int> indexes)
    {
        source.StartDownloads(indexes);
        foreach (var index in indexes)
        {
            JobPod.Log.Write("check", $"checking file {index + 1} of {source.Files.All.Count}");
            var info = await source.LoadAsync(index);
            Files[index] = source.Files.All[index] with
            {
                Keys = info.KeyCount,
                Databases = [.. info.Databases.Where(settings.Restore!.Scope.HasDatabase)],
                PersistentKeys = info.PersistentKeys,
                ExpiringHashes = info.ExpiringHashCount,
            };
            if (settings.Restore!.Scope.HasLibraries())
                await ReadLibrariesAsync();
            await MeasureAsync(index, info);
        }

        var supportsFieldExpiry = await RestoreTarget.SupportsFieldExpiryAsync(target.Masters[0].Server);
        var faults = await CompareLibrariesAsync();
        List<Diagnostic?> lacksOfRoom = [];
        var room = Room;
        // Clients may have written a lot while the files were read.
        foreach (var (i, master) in (await target.RereadAsync()).Index())
        {
            var bytes = (long)_memory[i];
            WereAsFull.Add(room.WasAsFull(master, bytes));
            lacksOfRoom.Add(room.Check(master, bytes, _keys[i]) ?? _trials[i].CheckSurge(room, master, bytes));
            faults.AddRange(await _trials[i].RunAsync(room, master, hasRoom: lacksOfRoom[i] is null));
        }

        faults.AddRange(new RestorePlanner(settings).Check([.. Files.Values], supportsFieldExpiry));
        faults.AddRange(lacksOfRoom.OfType<Diagnostic>());
        if (faults is not [])
            throw new DiagnosticException([.. faults.Distinct()]);
    }

    /// <summary>Divides the file's memory among the masters, in proportion to the sizes of their keys.</summary>
    private async Task MeasureAsync(int index, InfoText info)
    {
        // The last element is for the keys that are left out.
        var bytes = new long[_memory.Length + 1];
        var filter = new RestoreKeyFilter(settings.Restore!.Scope, source.Files, index, target);
        var existing = target.Masters.ConvertAll(master => new ExistingKeyMeter(
            master.Server, master.Reading.Info.Number("maxmemory") > 0 ? [.. master.Reading.Info.Databases] : []));
        await source.EachKeyAsync(index, async key =>
        {
            if (key.Value.Memory > MeasuredBytes)
                key = key with { Value = key.Value with { Memory = await MemoryOfAsync(index, key) } };
            var master = filter.MasterOf(key);
            var size = MemoryPerKey + key.Name.Length + key.Value.Memory;
            bytes[master ?? _memory.Length] += size;
            if (master is null)
                return;
            await NoteAsync(index, key, master.Value);
            await existing[master.Value].AddAsync(key, size);
        });

        for (var i = 0; i < _memory.Length; i++)
        {
            var present = await existing[i].SumAsync();
            _memory[i] += (double)info.DataMemory * (bytes[i] - present.Bytes) / Math.Max(1, bytes.Sum());
            _keys[i] -= present.Keys;
        }
    }

    private async Task<long> MemoryOfAsync(int index, SnapshotKey key)
    {
        var server = await source.SelectAsync(index, key.Database);
        var usage = RespCommand.FromWords("MEMORY", "USAGE", key.Name, "SAMPLES", 0);
        var measured = (await server.ExecuteAsync(usage, default)).Integer;
        // A module doesn't have to report the memory of its keys.
        return Math.Max(measured, key.Value.Bytes);
    }

    private async ValueTask NoteAsync(int index, SnapshotKey key, int master)
    {
        _keys[master]++;
        var writer = target.Masters[master].Writer;
        var isLarge = writer.TransferOf(key.Value) == KeyTransfer.Large;
        if (isLarge && source.IsReadDirectly(index))
            _largeKeys[(index, key.Value.Offset)] = key;

        // A master that has a large key doesn't get it again, and may have no room for a trial.
        var mayHaveKey = isLarge && target.Masters[master].Reading.Info.Databases.Contains(key.Database);
        if (!mayHaveKey || !await writer.HasAsync(key, default))
            _trials[master].Add(key);
    }

    private async Task ReadLibrariesAsync()
    {
        var reply = await source.Server.ExecuteAsync(FunctionLibrary.ListCommand, default);
        Libraries.AddRange(FunctionLibrary.Read(reply).Where(library => !ServerMarker.IsMarker(library.Name.Text)));
    }

    private async Task<List<Diagnostic>> CompareLibrariesAsync()
    {
        var loaded = await target.ExecuteAsync(FunctionLibrary.ListCommand);
        var kept = loaded.SelectMany(FunctionLibrary.Read).CountBy(library => library.Name.Text)
            .Where(masters => masters.Value == loaded.Length).Select(masters => masters.Key);
        var versions = Libraries.Select(library => (library.Name.Text, library.Code.Text));
        return [.. LibraryVersions.Check(settings.Place, versions, kept)];
    }
}
