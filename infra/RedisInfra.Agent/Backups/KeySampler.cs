using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;
using RedisInfra.Redis.Waiting;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>
/// Takes the <see cref="KeySample"/> of a new backup, and looks up the sample of its predecessor. That happens before
/// writes are paused, and on connections of its own, so that it neither lengthens the pause nor can break the backup.
/// </summary>
/// <param name="masters">All masters. No keys move between them.</param>
/// <param name="servers">Their connections, in the same order.</param>
internal sealed class KeySampler(IReadOnlyList<ServerReading> masters, IReadOnlyList<KeyServer> servers)
{
    private const int PicksPerRound = 64;
    private const int MaxRounds = 32;
    private const int Attempts = 3;

    /// <summary>What PTTL says about a key that exists and never expires.</summary>
    private const int NoTtl = -1;

    private static readonly TimeSpan s_retryInterval = TimeSpan.FromSeconds(1);

    /// <summary>Finds the owner of a key in a Redis Cluster, where no other master answers for it.</summary>
    private readonly KeyRouter? _owner =
        masters[0].Node is null ? null : KeyRouters.Create(masters, declared: null);

    /// <summary>Writes samples into the folder of a new backup.</summary>
    /// <returns>The <see cref="BackupManifest.SampleSha256"/>.</returns>
    public static async Task<string?> WriteAsync(string folder, IReadOnlyList<KeySample> samples)
    {
        if (samples is [])
            return null;

        var path = $"{folder}/{KeySample.FileName}";
        await File.WriteAllTextAsync(path, Document.Write(new SampleFile(samples)));
        return Sha256Of(path);
    }

    /// <summary>Reads the samples of a backup, if its manifest says that it has any.</summary>
    public static async Task<Outcome<KeySample>> ReadAsync(
        BackupSettings settings, BackupStore store, StoredBackup? backup)
    {
        if (backup?.Manifest!.SampleSha256 is not { } sha256 || settings.DropDetection != DropDetection.Names)
            return new([]);

        return await RetryAsync<KeySample>(settings, async () =>
        {
            var size = await store.SizeAsync(backup, KeySample.FileName);
            RequireReadableSize(size ?? throw new IOException($"{KeySample.FileName} is missing"));
            var path = await store.DownloadAsync(backup, KeySample.FileName, KeySample.FileName);
            if (Sha256Of(path) != sha256)
                throw new IOException($"{KeySample.FileName} has changed since it was stored");
            var stored = Document.Read<SampleFile>(await File.ReadAllTextAsync(path));
            return [.. stored.OrFail(KeySample.FileName)!.Samples];
        });
    }

    /// <summary>Takes the new samples, and looks up the earlier ones. Either can fail without the other.</summary>
    public static async Task<Result> RunAsync(
        BackupSettings settings, IReadOnlyList<ServerReading> masters, Outcome<KeySample> earlier)
    {
        if (settings.DropDetection != DropDetection.Names)
            return new(new([]), new([]));

        var samples = await RetryAsync(settings, () => WithServersAsync(masters, own => own.TakeAllAsync()));

        // The lookup comes last, so that it is as close as possible to the moment of the snapshots.
        if (earlier.Items is [])
            return new(samples, new([], earlier.Failure));
        var lookups = await RetryAsync(
            settings, () => WithServersAsync(masters, own => own.LookUpAllAsync(earlier.Items)));
        return new(samples, lookups);
    }

    private static async Task<Outcome<T>> RetryAsync<T>(BackupSettings settings, Func<Task<List<T>>> step)
    {
        var wait = new Wait("the names of keys", settings.Timeout, s_retryInterval, TimeProvider.System);
        for (var attempt = 1; ; attempt++)
        {
            List<T> items = [];
            if (await RetentionRun.TryAsync(async () => items = await step()) is not { } failure)
                return new(items);
            if (attempt == Attempts || !await wait.TryPauseAsync(CancellationToken.None))
                return new([], Summarize(failure.Diagnostics).TrimEnd('.'));
        }
    }

    private static async Task<List<T>> WithServersAsync<T>(
        IReadOnlyList<ServerReading> masters, Func<KeySampler, Task<List<T>>> step)
    {
        List<RespConnection> connections = [];
        try
        {
            foreach (var master in masters)
                connections.Add(await RespConnection.ConnectAsync(BackupConnection.OptionsForBackup(master.Server)));
            return await step(new KeySampler(masters, connections.ConvertAll(KeyServer.From)));
        }
        finally
        {
            foreach (var connection in connections)
                await connection.DisposeAsync();
        }
    }

    private static void RequireReadableSize(long bytes)
    {
        if (bytes > KeySample.MaxFileBytes)
            throw new IOException($"{KeySample.FileName} is too large");
    }

    private static string Sha256Of(string path)
    {
        using var file = File.OpenRead(path);
        return SnapshotFormat.Sha256(file);
    }

    private static RespCommand Select(int database) => RespCommand.Create("SELECT", $"{database}");

    /// <summary>The names whose keys exist on the server, and have no TTL.</summary>
    private static async Task<List<byte[]>> FindPersistentAsync(KeyServer server, int database, List<byte[]> names)
    {
        if (names is [])
            return [];
        var replies = await server.ExecuteAsync(
            [Select(database), .. names.Select(name => RespCommand.OfBinary(["PTTL"], name))], default);
        return [.. names.Where((_, index) => replies[index + 1].Integer == NoTtl)];
    }

    private static async Task<KeySample> TakeAsync(ServerReading master, KeyServer server, int database)
    {
        var wanted = Math.Min(KeySample.Size, master.Info.PersistentKeys[database]);
        var picks = (int)Math.Min(PicksPerRound, master.Info.KeyCountOf(database));
        HashSet<string> seen = [];
        List<byte[]> names = [];
        for (var round = 0; round < MaxRounds && names.Count < wanted; round++)
        {
            var replies = await server.ExecuteAsync(
                [Select(database), .. Enumerable.Repeat(RespCommand.Create("RANDOMKEY"), picks)], default);
            var unseen = replies.Skip(1).Where(reply => !reply.IsNull && reply.Bytes.Length <= KeySample.MaxNameBytes)
                .Select(reply => reply.Bytes.ToArray()).Where(name => seen.Add(Convert.ToBase64String(name)));
            names.AddRange(await FindPersistentAsync(server, database, [.. unseen]));
        }

        return new(master.Server.Shard, database, [.. names.Take(KeySample.Size)]);
    }

    private async Task<List<KeySample>> TakeAllAsync()
    {
        List<KeySample> samples = [];
        foreach (var (master, server) in masters.Zip(servers))
        {
            foreach (var database in KeySample.DatabasesOf(master))
                samples.Add(await TakeAsync(master, server, database));
        }

        RequireReadableSize(Document.Write(new SampleFile(samples)).Length);
        return samples;
    }

    private async Task<List<SampleLookup>> LookUpAllAsync(IReadOnlyList<KeySample> earlier)
    {
        List<SampleLookup> lookups = [];
        foreach (var sample in earlier)
            lookups.Add(await LookUpAsync(sample));
        return lookups;
    }

    /// <summary>Looks for the keys wherever they may have moved, beginning with the shard that had them.</summary>
    private async Task<SampleLookup> LookUpAsync(KeySample sample)
    {
        var missing = sample.Names.ToList();
        var order = Enumerable.Range(0, masters.Count).OrderBy(index => masters[index].Server.Shard != sample.Shard);
        foreach (var index in order)
        {
            var asked = missing.FindAll(name => _owner is null || _owner(name) == index);
            var found = await FindPersistentAsync(servers[index], sample.Database, asked);
            missing.RemoveAll(found.Contains);
        }

        return new(sample.Shard, sample.Database, sample.Names.Count, missing.Count);
    }

    /// <param name="Samples">The samples of the new backup.</param>
    /// <param name="Lookups">What has become of the samples of its predecessor.</param>
    internal sealed record Result(Outcome<KeySample> Samples, Outcome<SampleLookup> Lookups);

    /// <param name="Items">What a step has found; empty if it has failed.</param>
    /// <param name="Failure">Why all its attempts have failed; null if one has succeeded.</param>
    internal sealed record Outcome<T>(IReadOnlyList<T> Items, string? Failure = null);

    private sealed record SampleFile(IReadOnlyList<KeySample> Samples) : IDocument;
}
