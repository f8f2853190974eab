using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Agent.Errors;
using RedisInfra.Agent.Pods;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Backups;

/// <summary>
/// The files of a restore, as a source of keys. The agent reads the keys from the files. The temporary server checks
/// each file, and supplies the keys that are rebuilt, and all keys of a file that the agent can't read.
/// </summary>
/// <param name="store">Where the files are; null if they are on the scratch volume already.</param>
internal sealed class RestoreSource(RestoreFiles files, TemporaryServer temporary, BackupStore? store) : IDisposable
{
    private const int PartBytes = 256 << 10;
    private const int BufferBytes = 64 << 10;

    private readonly Dictionary<int, Task> _downloads = [];

    /// <summary>For each file that was loaded: the open file, or null if the agent can't list its keys.</summary>
    private readonly Dictionary<int, FileStream?> _streams = [];

    private Task _lastDownload = Task.CompletedTask;
    private (int Index, InfoText? Info) _loaded = (-1, null);

    public RestoreFiles Files => files;

    /// <summary>
    /// The temporary server with the loaded file. If that server stops, another attempt wouldn't help.
    /// </summary>
    public KeyServer Server => temporary.Keys with
    {
        SendAsync = async (commands, _) =>
        {
            try
            {
                // Cancelling would close the connection, which the next attempt needs.
                return await temporary.Keys.SendAsync(commands, CancellationToken.None);
            }
            catch (RedisConnectionException exception)
            {
                throw Failure(_loaded.Index, exception.Message);
            }
        },
    };

    /// <summary>Downloads files in the background, one after another, so that the first can be checked early.</summary>
    public void StartDownloads(IEnumerable<int> indexes)
    {
        if (store is null)
            return;

        var pending = indexes.Except(_downloads.Keys).ToList();
        store.RequireRoom(pending.Sum(index => files.All[index].Bytes));
        foreach (var index in pending)
            _downloads[index] = _lastDownload = DownloadAfterAsync(_lastDownload, index);

        async Task DownloadAfterAsync(Task earlier, int index)
        {
            await earlier;
            await files.DownloadAsync(store, index);
        }
    }

    /// <returns>The INFO of the server with that file.</returns>
    public async Task<InfoText> LoadAsync(int index)
    {
        if (_loaded.Index == index)
            return _loaded.Info!;

        await _downloads.GetValueOrDefault(index, Task.CompletedTask);
        try
        {
            _loaded = (-1, null);
            var path = RestoreFiles.PathOf(index);
            var counting = _streams.ContainsKey(index) ? null : Task.Run(() => CountKeys(path));
            var info = await temporary.LoadAsync(path);
            if (!files.All[index].IsKeyCountEstimated && info.KeyCount < files.All[index].Keys)
                throw new DiagnosticException(LoadFailure.LacksKeys(files.All[index], info.KeyCount));

            // The agent only relies on its own reading of a file if the server has found as many keys.
            if (counting is not null)
                _streams[index] = await counting == info.KeyCount ? Open(path) : null;
            _loaded = (index, info);
            return info;
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            throw new DiagnosticException(TemporaryServerLog.ExplainLoad(
                files.All[index], RestoreFiles.PathOf(index), temporary.Version, exception));
        }
    }

    /// <summary>Whether the values of a file that was loaded stay on the disk until they are sent.</summary>
    public bool IsReadDirectly(int index) => _streams[index] is not null;

    /// <summary>The temporary server, with a file loaded and a database selected.</summary>
    public async Task<KeyServer> SelectAsync(int index, int database)
    {
        await LoadAsync(index);
        await Server.ExecuteAsync(RespCommand.FromWords("SELECT", database), default);
        return Server;
    }

    /// <summary>Passes on all keys of a file that has been loaded at least once.</summary>
    public async Task EachKeyAsync(int index, Func<SnapshotKey, ValueTask> act)
    {
        if (_streams[index] is { } file)
        {
            foreach (var key in SnapshotReader.ReadKeys(file))
                await act(key);
            return;
        }

        var copier = new KeyCopier(Server, _ => 0, PartBytes) { IsPrivate = true };
        foreach (var database in (await LoadAsync(index)).Databases)
        {
            await SelectAsync(index, database);
            await copier.EachPartAsync(
                async (part, _) =>
                {
                    foreach (var key in await DumpAsync(copier, database, part))
                        await act(key);
                },
                default);
        }
    }

    public void Dispose()
    {
        foreach (var file in _streams.Values)
            file?.Dispose();
    }

    private static FileStream Open(string path) =>
        new(path, FileMode.Open, FileAccess.Read, FileShare.Read, BufferBytes);

    private static long? CountKeys(string path)
    {
        using var file = Open(path);
        return SnapshotReader.CountKeys(file)?.Values.Sum(count => count.All);
    }

    /// <summary>Gets keys from the temporary server, which is several times slower than reading the file.</summary>
    private async Task<IEnumerable<SnapshotKey>> DumpAsync(KeyCopier copier, int database, KeyPart part)
    {
        var replies = await Server.ExecuteAsync(
            [.. part.Keys.Select(key => RespCommand.FromWords("TYPE", key))], default);
        var types = replies.Select(reply => reply.Text).ToList();
        var memory = part.Bytes / part.Keys.Count;
        if (memory > PartBytes && KeyRebuilder.Knows(types[0]))
        {
            var expiry = await Server.ExecuteAsync(RespCommand.FromWords("PEXPIRETIME", part.Keys[0]), default);
            var value = SnapshotValue.WithoutBytes(types[0]) with { Memory = memory };
            return expiry.Integer == DumpedKey.Missing ? [] : [new(database, part.Keys[0], expiry.Integer, value)];
        }

        var dumps = await copier.DumpAsync(part.Keys, "PEXPIRETIME", default);
        return dumps.Zip(types, (dump, type) => (Dump: dump, Type: type)).Where(key => !key.Dump.IsGone).Select(
            key => new SnapshotKey(
                database, key.Dump.Key, key.Dump.Expiry,
                SnapshotValue.FromDump(key.Type, key.Dump.Payload) with { Memory = memory }));
    }

    private DiagnosticException Failure(int index, string why) => new(AgentErrors.FileDoesNotLoad.At(
        files.All[index].Name, $"The temporary server couldn't load the file: {why.TrimEnd('.')}."));
}
