using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Backups;

/// <summary>Adds up the sizes of the keys of a file that a master already has. These keys need no more room.</summary>
/// <param name="databases">The master's databases that have keys.</param>
internal sealed class ExistingKeyMeter(KeyServer master, HashSet<int> databases)
{
    private const int BatchKeys = 1000;

    private readonly List<(RespCommand Exists, long Bytes)> _batch = [];
    private int _database;
    private long _bytes;
    private long _keys;

    public async ValueTask AddAsync(SnapshotKey key, long bytes)
    {
        if (!databases.Contains(key.Database))
            return;
        if (key.Database != _database || _batch.Count == BatchKeys)
            await QueryAsync();
        _database = key.Database;
        _batch.Add((RespCommand.FromWords("EXISTS", key.Name), bytes));
    }

    public async Task<(long Bytes, long Keys)> SumAsync()
    {
        await QueryAsync();
        return (_bytes, _keys);
    }

    private async Task QueryAsync()
    {
        if (_batch.Count == 0)
            return;

        var replies = await master.ExecuteAsync(
            [RespCommand.FromWords("SELECT", _database), .. _batch.Select(key => key.Exists)], default);
        _bytes += _batch.Zip(replies.Skip(1), (key, reply) => reply.Integer * key.Bytes).Sum();
        _keys += replies.Skip(1).Sum(reply => reply.Integer);
        _batch.Clear();
    }
}
