using System.Text;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Tests.Servers.Planning;

/// <summary>A server that writes an AOF, and the decisions of its agent about flushes.</summary>
internal sealed class FlushingShard(int number)
{
    private readonly Dictionary<string, byte[]> _keptAofs = [];
    private List<byte> _aof = [];
    private FlushFinder _finder = new();
    private FlushState _state = FlushState.Initial;
    private long _known;
    private int _flushAllCalls;
    private int _flushDbCalls;

    public HashSet<(int Database, string Key)> Keys { get; } = [];

    public List<NotedFlush> Flushes { get; private set; } = [];

    /// <summary>Whether the agent has links to the AOF.</summary>
    public bool IsLinked { get; set; } = true;

    public void Write(int database, string key)
    {
        Keys.Add((database, key));
        Append($"SELECT {database}", $"SET {key} 1");
    }

    /// <param name="database">Null for all.</param>
    public void Flush(int? database)
    {
        Keys.RemoveWhere(key => key.Database == (database ?? key.Database));
        Append($"SELECT {database ?? 0}", database is null ? "FLUSHALL" : "flushdb ASYNC");
        if (database is null)
            _flushAllCalls++;
        else
            _flushDbCalls++;
    }

    /// <summary>Begins a new AOF, after the agent has seen the old AOF.</summary>
    public void Rewrite()
    {
        _aof = [];
        Keys.ToList().ForEach(key => Write(key.Database, key.Key));
        _finder = new();
        _known = _aof.Count;
    }

    public void Expect(DateTimeOffset time) => _state = FlushPlanner.Expect(_state, time);

    /// <summary>One step of the agent.</summary>
    /// <returns>The flushes that it has noted.</returns>
    public List<NotedFlush> Look(DateTimeOffset time)
    {
        var keyspace = Keys.CountBy(key => key.Database).Select(entry => $"db{entry.Key}:keys={entry.Value}\n");
        var info = InfoText.Parse(
            $"run_id:1\nmaster_replid:{number}\naof_enabled:1\ncmdstat_flushall:calls={_flushAllCalls}\n"
            + $"cmdstat_flushdb:calls={_flushDbCalls}\n{string.Concat(keyspace)}");
        using var aof = new MemoryStream([.. _aof]);
        var found = IsLinked && FlushPlanner.NeedsSearch(_state, info) ? _finder.ReadOn(aof, 0, _known) : null;
        (_state, var noted) = FlushPlanner.Next(_state, new(info, time) { Found = found });
        _known = _aof.Count;
        foreach (var flush in noted)
        {
            _keptAofs[flush.Id] = [.. _aof.Take((int)flush.Data.Bytes)];
            Flushes = FlushRetention.Add(Flushes, flush.IsKept() ? flush with { Parts = [flush.Id] } : flush);
        }

        return noted;
    }

    /// <summary>The keys that a server has after it has loaded the AOF of a flush.</summary>
    public HashSet<(int Database, string Key)> Replay(string flushId)
    {
        HashSet<(int Database, string Key)> keys = [];
        var database = 0;
        foreach (var command in Encoding.ASCII.GetString(_keptAofs[flushId]).Split('*')[1..])
        {
            var words = command.Split("\r\n").Where((_, index) => index > 0 && index % 2 == 0).ToArray();
            if (words[0] == "SELECT")
                database = int.Parse(words[1]);
            else if (words[0] == "SET")
                keys.Add((database, words[1]));
            else
                keys.RemoveWhere(key => words[0] == "FLUSHALL" || key.Database == database);
        }

        return keys;
    }

    private void Append(params string[] commands)
    {
        foreach (var words in commands.Select(command => command.Split(' ')))
        {
            var text = $"*{words.Length}\r\n{string.Concat(words.Select(word => $"${word.Length}\r\n{word}\r\n"))}";
            _aof.AddRange(Encoding.ASCII.GetBytes(text));
        }
    }
}
