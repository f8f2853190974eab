using System.Globalization;
using System.Text;
using RedisInfra.Admin.Tests.Cluster.Simulation.Commands;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>
/// A connection from <c>up</c> to a shard, with the commands that are about connections. Commands take some time to
/// arrive, and also arrive if their process was killed meanwhile.
/// </summary>
internal sealed class RedisStream : MemoryStream
{
    private static readonly string[] s_allInfo = ["INFO", "server", "memory", "persistence", "replication", "keyspace"];

    private readonly LifecycleWorld _world;
    private readonly UpRun _run;
    private readonly RedisMember _server;
    private readonly int _id;
    private readonly Queue<List<string[]>> _sent = [];
    private readonly StringBuilder _replies = new();
    private TaskCompletionSource? _reader;
    private string _name = "";
    private bool _isTracking;
    private bool _isClosed;

    public RedisStream(LifecycleWorld world, UpRun run, RedisMember server)
    {
        _world = world;
        _run = run;
        _server = server;
        server.Connections.RemoveAll(connection => !connection._run.IsAlive);
        _id = server.Connections.Select(connection => connection._id).DefaultIfEmpty().Max() + 1;
        server.Connections.Add(this);
    }

    public bool IsTracking => _isTracking && _run.IsAlive;

    /// <summary>The words of whole commands.</summary>
    public static List<string[]> Decode(ReadOnlySpan<byte> bytes)
    {
        // No word in the simulation contains a carriage return.
        var lines = Encoding.ASCII.GetString(bytes).Split("\r\n");
        List<string[]> commands = [];
        for (var line = 0; line < lines.Length - 1; line += 1 + (2 * commands[^1].Length))
        {
            var words = new string[int.Parse(lines[line].AsSpan(1), CultureInfo.InvariantCulture)];
            for (var word = 0; word < words.Length; word++)
                words[word] = lines[line + 2 + (2 * word)];
            commands.Add(words);
        }

        return commands;
    }

    public void Invalidate(string key)
    {
        if (_isTracking)
            Reply(RespValue.Push(RespValue.Create([RespValue.Bulk("invalidate"), Replies.Texts(key)])));
    }

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        _run.Count();
        if (_run.IsAlive)
        {
            _sent.Enqueue(Decode(buffer.Span));
            _world.Agenda.After(_world.Between(500, 10_000), ExecuteOldest);
        }

        return ValueTask.CompletedTask;
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (_replies.Length == 0 && !_isClosed)
        {
            _reader = new(TaskCreationOptions.RunContinuationsAsynchronously);
            await _reader.Task;
        }

        var count = Math.Min(_replies.Length, buffer.Length);
        Encoding.ASCII.GetBytes(_replies.ToString(0, count), buffer.Span);
        _replies.Remove(0, count);
        return count;
    }

    protected override void Dispose(bool disposing)
    {
        _isClosed = true;
        _server.Connections.Remove(this);
        WakeReader();
    }

    private void ExecuteOldest()
    {
        foreach (var words in _sent.Dequeue().Where(_ => !_isClosed))
            Reply(Execute(words));
    }

    private RespValue Execute(string[] words)
    {
        var open = _server.Connections.Where(connection => connection._run.IsAlive);
        switch (words)
        {
            case ["INFO"] or ["INFO", "default" or "everything"]:
                return _server.Execute(s_allInfo);
            case ["CLIENT", "LIST", "TYPE", "normal"]:
                var lines = open.Select(other => $"id={other._id} name={other._name} cmd=ping\n");
                return RespValue.Bulk(string.Concat(lines));
            case ["CLIENT", "KILL", "ID", var id]:
                open.FirstOrDefault(other => $"{other._id}" == id)?.Dispose();
                return Replies.Ok;
            case ["CLIENT", "SETNAME", var name]:
                _name = name;
                return Replies.Ok;
            case ["CLIENT", "TRACKING", "ON", "BCAST"]:
                _isTracking = true;
                return Replies.Ok;
            case ["HELLO", "3"]:
                return Replies.Ok;
            default:
                return _server.Execute(words);
        }
    }

    private void Reply(RespValue value)
    {
        _replies.Append(Encode(value));
        WakeReader();
    }

    private void WakeReader()
    {
        if (_run.IsAlive)
            _reader?.TrySetResult();
    }

    private static string Encode(RespValue value) => value.Kind switch
    {
        RespKind.Null => "$-1\r\n",
        RespKind.SimpleString => $"+{value.Text}\r\n",
        RespKind.Error => $"-{value.Text}\r\n",
        RespKind.Integer => $":{value.Text}\r\n",
        RespKind.Bulk => $"${value.Bytes.Length}\r\n{value.Text}\r\n",
        _ => $"{(value.Kind == RespKind.Push ? '>' : '*')}{value.Items.Count}\r\n"
            + string.Concat(value.Items.Select(Encode)),
    };
}
