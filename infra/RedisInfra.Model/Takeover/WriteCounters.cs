using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Takeover;

/// <summary>
/// The write commands that a master of a takeover's target has run. The counters are the only proof that its keys are
/// copies, which may be deleted. They start at 0 after a restart, and another master has counters of its own.
/// </summary>
/// <param name="Master">
/// Identifies the master. The value changes when the server restarts, and when it is promoted.
/// </param>
/// <param name="Calls">The successful calls of each command, by its name in lowercase.</param>
public sealed record WriteCounters(string Master, IReadOnlyDictionary<string, long> Calls)
{
    /// <summary>Each copy begins with this command, so its counter is only missing after CONFIG RESETSTAT.</summary>
    private const string FirstCommand = "flushall";

    /// <summary>
    /// The commands that aren't counted. The copy sends them all the time, and a run that is killed can't record how
    /// often it has sent them.
    /// </summary>
    private static readonly string[] s_uncounted = ["restore", "unlink", "function"];

    /// <summary>Reads the counters of a master.</summary>
    /// <param name="info">Its INFO all.</param>
    /// <param name="writeCommands">The commands in <see cref="InfoText.Commands"/> that write.</param>
    public static WriteCounters FromInfo(InfoText info, IEnumerable<string> writeCommands)
    {
        // A subcommand, such as "xgroup|create", counts for its command.
        var calls = writeCommands.GroupBy(command => command.Split('|')[0], info.SuccessfulCalls)
            .Where(command => !s_uncounted.Contains(command.Key))
            .ToDictionary(command => command.Key, command => command.Sum());
        return new($"{info.Text("run_id")}/{info.Text("master_replid2")}", calls);
    }

    /// <summary>Why the masters may have keys that aren't copies, as a clause; null if they have only copies.</summary>
    /// <param name="expected">The counters after the masters were emptied, plus the commands of the copy.</param>
    /// <param name="observed">The counters that the masters with keys have now.</param>
    public static string? FindDoubt(IReadOnlyList<WriteCounters> expected, IReadOnlyList<WriteCounters> observed)
    {
        if (expected.Count == 0)
            return "no copy is known to have written these keys";
        foreach (var now in observed)
        {
            if (expected.FirstOrDefault(counters => counters.Master == now.Master) is not { } before)
                return "a master has restarted or changed since the copy began, which hides the writes of clients";
            if (now.Calls.GetValueOrDefault(FirstCommand) < before.Calls.GetValueOrDefault(FirstCommand))
                return "the statistics of a master were reset since the copy began, which hides the writes of clients";
            var changed = now.Calls.Where(command => command.Value != before.Calls.GetValueOrDefault(command.Key))
                .Select(command => command.Key.ToUpperInvariant()).Order(StringComparer.Ordinal).ToList();
            if (changed.Count > 0)
                return $"clients may have written to them since the copy began ({Amounts.List(changed)})";
        }

        return null;
    }

    /// <summary>The counters after these further calls.</summary>
    public WriteCounters Plus(IEnumerable<KeyValuePair<string, long>> calls) => this with
    {
        Calls = Calls.Concat(calls).GroupBy(command => command.Key, command => command.Value)
            .ToDictionary(command => command.Key, command => command.Sum()),
    };
}
