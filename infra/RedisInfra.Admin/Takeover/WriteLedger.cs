using System.Collections.Concurrent;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// Tells the writes of a copy apart from the writes of clients at one master. A copy rebuilds some keys with the same
/// commands that clients use, such as HSET, so the ledger counts the commands of the copy.
/// </summary>
internal sealed class WriteLedger(KeyServer master)
{
    private readonly ConcurrentDictionary<string, long> _ownCalls = new(StringComparer.Ordinal);

    /// <summary>The commands that have succeeded through <see cref="Counted"/>, by their names in lowercase.</summary>
    public IEnumerable<KeyValuePair<string, long>> OwnCalls => _ownCalls;

    /// <summary>The master, for commands that should be counted.</summary>
    public KeyServer Counted => master with { SendAsync = SendAsync };

    /// <summary>Reads the master's counters, and whether it has keys at the same moment.</summary>
    public async Task<(WriteCounters Counters, bool HasKeys)> ReadAsync(CancellationToken cancellationToken)
    {
        var info = await master.InfoAsync("all", cancellationToken);
        // Only the server knows which commands of its modules write. A command that it doesn't describe may write.
        var commands = info.Commands.ToList();
        var descriptions = await master.ExecuteAsync(
            RespCommand.Create(["COMMAND", "INFO", .. commands]), cancellationToken);
        var writes = commands.Where((_, index) => !IsKnownNotToWrite(descriptions.Items[index]));
        return (WriteCounters.FromInfo(info, writes), info.KeyCount > 0);
    }

    private static bool IsKnownNotToWrite(RespValue description) =>
        description.Items is [_, _, var flags, ..] && flags.Items.All(flag => flag.Text != "write");

    private async Task<RespValue[]> SendAsync(IReadOnlyList<RespCommand> commands, CancellationToken cancellationToken)
    {
        var replies = await master.SendAsync(commands, cancellationToken);
        foreach (var command in commands.Where((_, index) => !replies[index].IsError))
            _ownCalls.AddOrUpdate(command.Name.ToLowerInvariant(), 1, (_, calls) => calls + 1);
        return replies;
    }
}
