using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Admin.Tests.Cluster.Simulation.Commands;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>A Redis server without replicas. Its AOF has every write at once, and its values are numbers.</summary>
internal sealed class RedisMember : MemberPod
{
    private const int KeyBytes = 64;

    private readonly SimulatedVolume<Data> _volume;
    private Data _data = Data.Empty;
    private long _changes;
    private long _pausedUntil;

    public RedisMember(Deployment deployment, int ordinal) : base(deployment, ordinal, ServerKind.Server)
    {
        _volume = new(Files);
        Declare(Persistence.Aof);
    }

    /// <summary>The connections of <c>up</c>.</summary>
    public List<RedisStream> Connections { get; } = [];

    public bool Serves => IsStarted && Settings["port"] != "0";

    public override bool HasAofOpen => IsStarted;

    public override ImmutableSortedDictionary<string, int> Keys => _data.Keys;

    public override ImmutableSortedDictionary<string, int>? SavedKeys => _volume.Aof?.Keys;

    public bool HasSavedFence => _volume.Aof?.Libraries.ContainsKey(ServerMarker.Fence.Library) is true;

    /// <summary>Creates the fence in foreign files; null for a server that isn't a shard.</summary>
    public Func<RespCommand>? ForeignFence { get; init; }

    protected override string ServerInfo => $"{base.ServerInfo}redis_version:7.2.0\nrun_id:{Host}-{Process!.Id}\n";

    public override bool TryWrite(string key, int value)
    {
        if (Now < _pausedUntil)
            return false;

        Put(key, value);
        return true;
    }

    public override void WriteForeignFiles(ImmutableSortedDictionary<string, int> keys)
    {
        var data = Data.Empty with { Keys = keys };
        if (ForeignFence?.Invoke() is { } fence)
            data = data.Load(RedisStream.Decode(fence.Encoded).Single()[^1]);
        _volume.SaveAof(data, bytes: 1 + Now);
    }

    /// <summary>FLUSHALL and FUNCTION FLUSH.</summary>
    public void Flush() => Save(Data.Empty);

    protected override void OnStart()
    {
        base.OnStart();
        _pausedUntil = 0;
        Save(_volume.Aof ?? Data.Empty);
    }

    protected override void OnExit() => Connections.ToList().ForEach(connection => connection.Dispose());

    protected override string Info(string section) => section switch
    {
        "persistence" => "loading:0\naof_enabled:1\naof_last_write_status:ok\naof_last_bgrewrite_status:ok\n",
        "replication" => "role:master\n",
        "memory" => $"used_memory:{Keys.Count * KeyBytes}\nmaxmemory:0\n",
        "keyspace" => Keys.IsEmpty ? "" : $"db0:keys={Keys.Count},expires=0\n",
        "stats" => "",
        _ => base.Info(section),
    };

    protected override RespValue? ExecuteOwn(string[] words) => words switch
    {
        ["PING"] => Replies.Simple("PONG"),
        ["SCAN", "0", "COUNT", _] => RespValue.Create([RespValue.Bulk("0"), Replies.Texts(Keys.Keys)]),
        ["EXISTS", var key] => RespValue.Create(Keys.ContainsKey(key) ? 1 : 0),
        ["MEMORY", "USAGE", var key, ..] => Keys.ContainsKey(key) ? RespValue.Create(KeyBytes) : RespValue.Null,
        ["DUMP", var key] => Keys.TryGetValue(key, out var value) ? RespValue.Bulk($"{value}") : RespValue.Null,
        ["PTTL", var key] => RespValue.Create(Keys.ContainsKey(key) ? -1 : -2),
        ["RESTORE", var key, "0", var value, "REPLACE"] => Ok(() => Put(key, Number(value))),
        ["UNLINK", .. var keys] => Unlink(keys),
        ["MIGRATE", var host, _, "", "0", _, "COPY", "REPLACE", "KEYS", .. var keys] => Copy(host, keys),
        ["CLIENT", "PAUSE", var duration, "WRITE"] => Ok(() => _pausedUntil = Now + Number(duration)),
        ["CLIENT", "UNPAUSE"] => Ok(() => _pausedUntil = 0),
        ["FUNCTION", "LOAD", "REPLACE", var code] => Ok(() => Save(_data.Load(code))),
        ["FUNCTION", "LIST", "LIBRARYNAME", var name, "WITHCODE"] => ListLibrary(name),
        ["FUNCTION", "DELETE", var name] => _data.Libraries.ContainsKey(name)
            ? Ok(() => Save(_data with { Libraries = _data.Libraries.Remove(name) }))
            : Replies.Error("ERR Library not found"),
        _ => null,
    };

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    private RespValue ListLibrary(string name) => _data.Libraries.TryGetValue(name, out var code)
        ? RespValue.Create([Replies.Texts("library_name", name, "library_code", code)])
        : Replies.Texts();

    private RespValue Unlink(string[] keys)
    {
        var existing = keys.Where(Keys.ContainsKey).ToList();
        existing.ForEach(key => Put(key, Oracle.Missing));
        return RespValue.Create(existing.Count);
    }

    private RespValue Copy(string host, string[] keys)
    {
        if (World.FindPod(host) is not RedisMember { Serves: true } target)
            return Replies.Error("IOERR error or timeout connecting to the client");

        var existing = keys.Where(Keys.ContainsKey).ToList();
        existing.ForEach(key => target.Put(key, Keys[key]));
        return existing.Count > 0 ? Replies.Ok : Replies.NoKey;
    }

    private void Put(string key, int value)
    {
        Save(_data with { Keys = With(Keys, key, value) });
        Connections.ForEach(connection => connection.Invalidate(key));
    }

    private void Save(Data data)
    {
        _data = data;
        _volume.SaveAof(data, bytes: ++_changes);
        MarkFolder();
    }

    private sealed record Data(
        ImmutableSortedDictionary<string, int> Keys, ImmutableDictionary<string, string> Libraries)
    {
        public static Data Empty { get; } = new(NoKeys, []);

        /// <param name="code">A library, which begins with the line "#!lua name=NAME".</param>
        public Data Load(string code) =>
            this with { Libraries = Libraries.SetItem(code[(code.IndexOf('=') + 1)..code.IndexOf('\n')], code) };
    }
}
