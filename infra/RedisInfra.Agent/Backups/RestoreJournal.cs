using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Documents;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Resp;
using static RedisInfra.Redis.Resp.RespCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>Reads and writes the <see cref="RestoreProgress"/> of all masters during one attempt.</summary>
internal sealed class RestoreJournal
{
    private readonly RestoreTarget _target;
    private readonly IReadOnlyList<int> _files;
    private RestoreProgress[] _records;

    private RestoreJournal(RestoreTarget target, IReadOnlyList<int> files, RestoreProgress[] records)
    {
        _target = target;
        _files = files;
        _records = records;
    }

    /// <summary>The indexes of the files whose keys some master may lack.</summary>
    public IReadOnlyList<int> FilesLeft => [.. _files.Except(_records[0].Files.Keys)];

    private bool HasFinishedFiles => _records[0].Files.Count > 0;

    /// <summary>Finds out which files are finished. It writes nothing.</summary>
    /// <param name="restore">The result of <see cref="RestoreProgress.Identify"/>.</param>
    /// <param name="files">The indexes of the files that may have keys for these masters.</param>
    /// <param name="hasBegun">Whether a master has the marker of this restore.</param>
    public static async Task<RestoreJournal> ReadAsync(
        RestoreTarget target, string restore, IReadOnlyList<int> files, Func<ServerReading, bool> hasBegun)
    {
        var found = await Task.WhenAll(target.Masters.Select(async (master, index) =>
        {
            // Without the marker, a record is from a restore that was given up.
            int[] databases = hasBegun(master.Reading) ? [.. master.Reading.Info.Databases] : [];
            var replies = await SendAsync(target, index, databases, key => Create("GET", key));
            var copies = databases.Zip(replies, (database, reply) => (database, reply.Text)).ToDictionary();
            return RestoreProgress.Read(restore, master.Reading.Info, copies);
        }));
        var agreed = RestoreProgress.Agree(restore, found);
        return new(target, files, [.. agreed.Select((record, i) => record.For(target.Masters[i].Reading.Info))]);
    }

    /// <summary>A master's counts for each finished file.</summary>
    public IReadOnlyList<KeyCounts> CountsOf(int master) => [.. _records[master].Files.Values];

    /// <summary>Deletes the records that aren't trusted. A new marker would make them look valid.</summary>
    /// <param name="databases">The databases that get keys from the files that are left.</param>
    public async Task PrepareAsync(IReadOnlyList<int> databases)
    {
        if (HasFinishedFiles)
            return;
        _records = [.. _records.Select(record => record with { Databases = databases })];
        await DeleteAsync();
    }

    /// <summary>Stores the records before the first key, so that a later FLUSHALL can't go unnoticed.</summary>
    public async Task BeginAsync()
    {
        var replies = await WriteAsync(onlyIfPresent: HasFinishedFiles);
        if (replies.Find(reply => reply.IsError) is { IsError: true } error)
            throw new RedisErrorException("SET of the restore's progress", error.Text);
        if (replies.Exists(reply => reply.IsNull))
            throw new IOException("a master has lost the keys of the finished files");
    }

    /// <summary>
    /// Records a finished file. A record that has vanished with the keys isn't created again. An error only means that
    /// another run would copy the file again.
    /// </summary>
    /// <param name="counts">The file's counts for each master.</param>
    public Task RecordAsync(int file, IReadOnlyList<KeyCounts> counts)
    {
        _records = [.. _records.Select((record, master) => record.With(file, counts[master]))];
        return WriteAsync(onlyIfPresent: true);
    }

    /// <returns>For each master, whether a copy of its record had disappeared.</returns>
    public async Task<bool[]> DeleteAsync()
    {
        var replies = await SendToAllAsync((_, key) => Create("UNLINK", key));
        if (replies.SelectMany(ofMaster => ofMaster).FirstOrDefault(reply => reply.IsError) is { IsError: true } error)
            throw new RedisErrorException("UNLINK of the restore's progress", error.Text);
        return [.. replies.Select(ofMaster => ofMaster.Exists(reply => reply.Integer != 1))];
    }

    /// <summary>Sends a command about the record's key to each of these databases of a master.</summary>
    private static async Task<List<RespValue>> SendAsync(
        RestoreTarget target, int master, IReadOnlyList<int> databases, Func<string, RespCommand> command)
    {
        var (reading, server, _) = target.Masters[master];
        List<RespValue> replies = [];
        foreach (var database in databases)
        {
            await server.ExecuteAsync(FromWords("SELECT", database), default);
            replies.AddRange(await server.SendAsync([command(RestoreProgress.KeyOf(reading, database))], default));
        }

        return replies;
    }

    private async Task<List<RespValue>> WriteAsync(bool onlyIfPresent)
    {
        var seconds = $"{(long)RestoreProgress.Lifetime.TotalSeconds}";
        string[] options = onlyIfPresent ? ["EX", seconds, "XX"] : ["EX", seconds];
        var replies = await SendToAllAsync((record, key) => Create(["SET", key, Document.Write(record), .. options]));
        return [.. replies.SelectMany(ofMaster => ofMaster)];
    }

    private Task<List<RespValue>[]> SendToAllAsync(Func<RestoreProgress, string, RespCommand> command) =>
        Task.WhenAll(_records.Select(
            (record, master) => SendAsync(_target, master, record.Databases, key => command(record, key))));
}
