using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Tests.Servers;

/// <summary>A server with its files. Its data is a number: how many acknowledged writes it contains.</summary>
internal sealed class StandaloneServer : SimulatedPod
{
    private readonly World _world;
    private readonly SimulatedVolume<Data> _volume;
    private Memory _memory = new();

    /// <summary>The writes that must survive: all, except those that a crash without an AOF has cost.</summary>
    private int _promised;

    public StandaloneServer(World world) : base(world, "server-0", ServerKind.Server)
    {
        _world = world;
        _volume = new(Files);
    }

    public bool Serves => IsStarted && !IsFrozen && _memory.Writes is not null && Settings["port"] != "0";

    /// <summary>Whether the folder has an owner and a lease, from the next start of the agent on.</summary>
    public bool HasOwnedFolder { get; set; }

    public override bool HasAofOpen => HasAof;

    private bool HasAof => IsStarted && Settings["appendonly"] == "yes";

    /// <summary>Loads or saves files, and takes a write.</summary>
    public void Tick()
    {
        if (!IsStarted || IsFrozen)
            return;
        _memory.Writes ??= (HasAof ? _volume.Aof : _volume.Snapshot)?.Writes ?? 0;
        if (_memory.IsSaving)
            FinishSnapshot();
        if (!Files.IsFull)
            _memory.IsRewriting = false;
        if (Serves && _memory.Writes < _promised)
            throw _world.Fail($"the server has {_memory.Writes} of {_promised} acknowledged writes");
        if (Serves)
            _promised = (int)++_memory.Writes;
        if (HasAof && !_memory.IsRewriting)
            _volume.SaveAof(new(_memory.Writes.Value), bytes: 1 + _memory.Writes.Value);
    }

    public override string? Variable(string name) => name switch
    {
        PodLayout.OwnedFolders when HasOwnedFolder => PodLayout.DataFolder,
        PodLayout.PodUid => "uid",
        _ => null,
    };

    /// <summary>A crash excuses lost writes, but a kill by the agent doesn't.</summary>
    public override void KillServer()
    {
        var promised = _promised;
        base.KillServer();
        _promised = promised;
    }

    /// <summary>A new pod, perhaps with another persistence. A server that answers saves its data first.</summary>
    public void Restart(Persistence persistence)
    {
        ShutDown();
        Declare(persistence);
    }

    protected override void OnStart() => _memory = new();

    protected override void OnExit()
    {
        var hasUnsavedWrites = Settings["port"] != "0" && !HasAof && _memory.Writes == _promised;
        if (hasUnsavedWrites)
            _promised = _volume.Snapshot?.Writes ?? 0;
    }

    protected override void ShutDown()
    {
        if (Serves && !HasAof)
            FinishSnapshot();
        Replace(_world.Between(0, 500));
    }

    protected override string Info(string section) => $"""
        loading:{Flag(_memory.Writes is null)}
        aof_enabled:{Flag(HasAof)}
        aof_current_size:{1 + _memory.Writes}
        aof_last_write_status:ok
        aof_rewrite_in_progress:{Flag(_memory.IsRewriting && !Files.IsFull)}
        aof_last_bgrewrite_status:{(_memory.IsRewriting && Files.IsFull ? "err" : "ok")}
        rdb_bgsave_in_progress:{Flag(_memory.IsSaving)}
        rdb_last_bgsave_status:{(_memory.HasFailedToSave ? "err" : "ok")}
        rdb_saves:{_memory.Saves}

        """;

    protected override RespValue? ExecuteOwn(string[] words) => words is ["BGSAVE"] ? Ok(BeginSnapshot) : null;

    protected override void Set(string name, string value)
    {
        if (name == "appendonly")
            _memory.IsRewriting = value == "yes";
        base.Set(name, value);
    }

    private static int Flag(bool value) => value ? 1 : 0;

    private void BeginSnapshot()
    {
        _memory.IsSaving = true;
        _memory.Saves++;
    }

    private void FinishSnapshot()
    {
        _memory.IsSaving = false;
        _memory.HasFailedToSave = Files.IsFull;
        if (!Files.IsFull)
            _volume.SaveSnapshot(new(_memory.Writes!.Value), hasKeys: true);
    }

    private sealed record Data(int Writes);

    private sealed class Memory
    {
        /// <summary>Null while the server loads its files.</summary>
        public int? Writes { get; set; }

        public bool IsRewriting { get; set; }

        public bool IsSaving { get; set; }

        public bool HasFailedToSave { get; set; }

        public int Saves { get; set; }
    }
}
