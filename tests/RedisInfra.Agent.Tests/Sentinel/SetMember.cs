using System.Text;
using RedisInfra.Admin.Tests.Cluster.Simulation.Commands;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Tests.Sentinel;

/// <summary>A server of a Sentinel set. Its data is the number of its last write, and 0 without keys.</summary>
internal sealed class SetMember : SimulatedPod
{
    private const int LinkTimeout = 60_000;
    private const int MaxLag = 2_500;

    private readonly SetWorld _world;
    private readonly SimulatedVolume<Saved> _volume;
    private Position _previous;
    private Link? _link;
    private long _heardAt;
    private long _acknowledgedAt;
    private long _connectAt;
    private long _retransmitAt;
    private long _readyAt;
    private bool _isLoading;
    private bool _hasHadLink;
    private bool _hasWaitingWrite;
    private int _switchovers;

    /// <summary>Changes when the server disconnects its replicas.</summary>
    private int _session;

    public SetMember(SetWorld world, string host) : base(world, host, ServerKind.Member)
    {
        _world = world;
        _volume = new(Files);
        Declare(world.Persistence, $"{WriteFence.ReplicasSetting} {(world.NeedsReplica ? 1 : 0)}");
    }

    /// <summary>The host that a replica follows; null for a master.</summary>
    public string? Upstream { get; private set; }

    public int Data { get; private set; }

    public Position Position { get; private set; }

    public bool IsSwitchingOver { get; private set; }

    /// <summary>The time in which writes wait.</summary>
    public (long From, long Until) Pause { get; set; }

    public bool IsRunning => IsStarted && !_isLoading;

    public bool IsMaster => IsRunning && Upstream is null;

    public bool IsFenced => IsMaster && HasFence;

    public bool HasPriority => IsStarted && Settings.GetValueOrDefault("replica-priority") != "0";

    /// <summary>Whether the ACL lets Sentinels change the server's role.</summary>
    public bool ObeysSentinels => IsRunning && !Users[PodLayout.SentinelUser].Contains("-slaveof");

    public bool IsListening => Settings.GetValueOrDefault("bind") != "";

    public bool IsHealthy => IsRunning && IsListening && !IsFrozen && !IsCongested && !IsSwitchingOver
        && ObeysSentinels && IsReady && HasPriority;

    public bool HasKeysAnywhere => Data > 0 || OnDisk?.Data > 0;

    public bool HasDiskError => HasAof && Files.IsFull;

    public override bool HasAofOpen => HasAof;

    public IEnumerable<SetMember> Replicas => _world.Members.Where(Serves);

    public IEnumerable<SetMember> InSyncReplicas => Replicas.Where(replica => replica.IsInSync);

    private bool HasAof => _world.Persistence == Persistence.Aof;

    private Saved? OnDisk => HasAof ? _volume.Aof : _volume.Snapshot;

    private bool IsLinkUp => _link is { IsCopying: false };

    private bool IsInSync => IsLinkUp && Now - _heardAt <= MaxLag;

    public void Tick()
    {
        if (!IsStarted || IsFrozen || (_isLoading && Now < _readyAt))
            return;
        _isLoading = false;
        if (_hasWaitingWrite)
            Write();
        Replicate();
        if (_world.Persistence == Persistence.Snapshots && _world.OneIn(100))
            Save();
    }

    /// <summary>A client's write. It waits for the end of a pause or a hang.</summary>
    public void Write()
    {
        _hasWaitingWrite = Now < Pause.Until || IsFrozen;
        var lacksReplica = _world.NeedsReplica && !InSyncReplicas.Any();
        if (_hasWaitingWrite || !IsMaster || HasDiskError || lacksReplica)
            return;
        if (IsFenced)
            _world.NoteFencedWrite(this);
        else if (_world.Acknowledge(this) is { } write)
            Take(write, Position with { Offset = Position.Offset + 1 });
    }

    /// <summary>REPLICAOF. The server's own replicas stay connected until it gets another replication id.</summary>
    public void Follow(string upstream)
    {
        Upstream = upstream;
        _link = null;
        _connectAt = Now;
        _world.Log($"{Host} is a replica of {upstream}");
    }

    /// <summary>REPLICAOF NO ONE.</summary>
    public void Promote()
    {
        if (Upstream is null)
            return;
        Upstream = null;
        _link = null;
        _hasHadLink = false;
        _previous = Position;
        Position = Position with { Id = _world.NewReplicationId() };
        DisconnectReplicas();
        _world.Log($"{Host} is a master with {Data}");
    }

    protected override void OnStart()
    {
        var saved = OnDisk;
        Upstream = Settings.GetValueOrDefault("replicaof")?.Split(' ')[0];
        Data = saved?.Data ?? 0;
        // Only a snapshot contains the replication id and offset.
        Position = saved is null || HasAof ? new(_world.NewReplicationId(), 0) : saved.Position;
        _previous = new("", 0);
        _hasHadLink = false;
        _isLoading = true;
        _readyAt = Now + (Data > 0 ? _world.LoadingTime() : 0);
        if (HasAof)
            Save();
        _world.Log($"{Host} starts with {Data}, and loads for {_readyAt - Now} ms");
    }

    protected override void OnExit()
    {
        _link = null;
        Data = 0;
        _hasWaitingWrite = false;
        EndSwitchover();
        DisconnectReplicas();
    }

    /// <summary>Redis waits for its replicas, and saves its data.</summary>
    protected override void ShutDown()
    {
        if (IsRunning && !IsFrozen)
        {
            foreach (var replica in Replicas.Where(replica => replica is { IsLinkUp: true, IsCongested: false }))
            {
                if (Reaches(replica))
                    replica.Take(Data, Position);
            }

            Save();
        }

        Replace(_world.Duration());
    }

    protected override string Info(string section) => section switch
    {
        "persistence" => $"loading:{(_isLoading ? 1 : 0)}\n" + (HasAof ? AofInfo : "")
            + $"rdb_changes_since_last_save:{Data}\n",
        "keyspace" when Data > 0 && !_isLoading => "db0:keys=1\n",
        "replication" => ReplicationInfo(),
        _ => "",
    };

    protected override RespValue? ExecuteOwn(string[] words) => words switch
    {
        _ when _isLoading => Replies.Error("LOADING Redis is loading the dataset in memory"),
        ["PING"] => HasDiskError ? Replies.Error("MISCONF Errors writing to the AOF file") : Replies.Ok,
        ["CLIENT", "PAUSE", var ms, "WRITE"] => Ok(() => Pause = (Now, Math.Max(Pause.Until, Now + int.Parse(ms)))),
        ["REPLICAOF", ..] when IsSwitchingOver => Replies.Error("ERR REPLICAOF not allowed while failing over."),
        ["REPLICAOF", "NO", "ONE"] => Ok(Promote),
        ["REPLICAOF", var host, _] => host == Upstream ? Replies.Ok : Ok(() => Follow(host)),
        ["FAILOVER", "TO", var host, _, "TIMEOUT", var ms] => BeginSwitchover(_world.FindMember(host)!, int.Parse(ms)),
        ["FAILOVER", "ABORT"] => IsSwitchingOver ? Ok(AbortSwitchover) : Replies.Error("ERR No failover in progress."),
        _ => null,
    };

    private string AofInfo =>
        $"aof_enabled:1\naof_last_bgrewrite_status:ok\naof_last_write_status:{(HasDiskError ? "err" : "ok")}\n";

    private string ReplicationInfo()
    {
        var info = new StringBuilder(Upstream is null ? "role:master\n" : "role:slave\n");
        if (Upstream is not null)
        {
            info.Append($"master_host:{Upstream}\nmaster_port:{PodLayout.ServerPort}\n");
            info.Append($"master_link_status:{(IsLinkUp ? "up" : "down")}\nslave_priority:{(HasPriority ? 100 : 0)}\n");
            info.Append($"master_last_io_seconds_ago:{(IsLinkUp ? (Now - _heardAt) / 1_000 : -1)}\n");
            if (!IsLinkUp)
                info.Append($"master_link_down_since_seconds:{(_hasHadLink ? 0 : -1)}\n");
        }

        foreach (var (index, replica) in Replicas.Index())
        {
            var state = replica.IsLinkUp ? "online" : "wait_bgsave";
            var lag = replica.IsLinkUp && Now - replica._acknowledgedAt <= MaxLag ? 0 : 3;
            info.Append($"slave{index}:ip={replica.Host},state={state},offset={replica.Position.Offset},lag={lag}\n");
        }

        if (IsSwitchingOver)
            info.Append("master_failover_state:failover-in-progress\n");
        info.Append($"master_replid:{Position.Id}\nmaster_repl_offset:{Position.Offset}\n");
        return info.Append($"master_replid2:{_previous.Id}\nsecond_repl_offset:{_previous.Offset + 1}\n").ToString();
    }

    private RespValue BeginSwitchover(SetMember target, int timeout)
    {
        if (!IsMaster || IsSwitchingOver || !Serves(target))
            return Replies.Error("ERR FAILOVER target HOST and PORT is not a replica.");
        IsSwitchingOver = true;
        Pause = (Now, long.MaxValue);
        _world.Begin(SwitchOver(target, ++_switchovers, deadline: Now + timeout));
        return Replies.Ok;
    }

    /// <summary>The master waits until the target has all writes, becomes its replica, and then promotes it.</summary>
    private IEnumerable<int> SwitchOver(SetMember target, int number, long deadline)
    {
        while (true)
        {
            yield return _world.Between(1, 200);
            if (number != _switchovers)
                yield break;
            var isConnected = !IsFrozen && Reaches(target);
            if (IsMaster && isConnected && Serves(target) && target.Position == Position)
                Follow(target.Host);
            else if (IsMaster ? Now > deadline : isConnected && target.IsStarted)
                break;
        }

        var isAccepted = !IsMaster && target.IsRunning && target.Position.Id == Position.Id;
        (isAccepted ? target : this).Promote();
        EndSwitchover();
    }

    private void AbortSwitchover()
    {
        Promote();
        EndSwitchover();
    }

    private void EndSwitchover()
    {
        IsSwitchingOver = false;
        Pause = default;
        _switchovers++;
    }

    private void Replicate()
    {
        if (_link is { Source: var linked } && (Reaches(linked) ? !linked.Serves(this) : Now - _heardAt > LinkTimeout))
            _link = null;
        if (_link is null && Now >= _connectAt && !IsSwitchingOver && _world.FindMember(Upstream) is { } upstream)
            Connect(upstream);
        if (_link is not { Source: var source, IsCopying: var isCopying })
            return;

        // After a cut, acknowledgements can arrive while the writes still wait for their retransmission.
        if (Reaches(source))
            _acknowledgedAt = Now;
        if (!Delivers(source))
            return;
        _heardAt = Now;
        _hasHadLink |= !isCopying;
        if (IsCongested || (isCopying && Now < _readyAt))
            return;
        if (Data > 0 && source.Data == 0)
            throw _world.Fail($"{Host} has keys, and copies {source.Host}, which has none");
        if (isCopying || Position.Id != source.Position.Id)
        {
            _previous = isCopying ? new("", 0) : Position;
            DisconnectReplicas();
        }

        Take(source.Data, source.Position);
        if (!isCopying)
            return;
        _link = _link with { IsCopying = false };
        _isLoading = true;
        _readyAt = Now + _world.LoadingTime();
        Save();
    }

    /// <summary>As in TCP, each retransmission that fails doubles the time until the next one.</summary>
    private bool Delivers(SetMember source)
    {
        if (Now < _retransmitAt)
            return false;
        if (!Hears(source))
            _retransmitAt = Now + (Now - _heardAt);
        return Reaches(source);
    }

    private void Connect(SetMember upstream)
    {
        _connectAt = Now + 1_000;
        var acceptsReplicas = upstream.IsMaster || (upstream.IsRunning && upstream.IsLinkUp);
        if (!Reaches(upstream) || !upstream.IsListening || !acceptsReplicas)
            return;
        var shared = Position.Id == upstream.Position.Id ? upstream.Position : upstream._previous;
        var needsFullSync = Position.Id != shared.Id || Position.Offset > shared.Offset;
        _link = new(upstream, upstream._session, needsFullSync);
        _retransmitAt = 0;
        _readyAt = Now + _world.Between(0, 3_000);
    }

    private void Take(int data, Position position)
    {
        Data = data;
        Position = position;
        if (HasAof && OnDisk?.Data != data)
            Save();
    }

    private void Save()
    {
        if (Files.IsFull)
            return;
        if (HasAof)
            _volume.SaveAof(new(Data, Position), bytes: Data);
        else if (_world.Persistence == Persistence.Snapshots)
            _volume.SaveSnapshot(new(Data, Position), hasKeys: Data > 0);
    }

    /// <summary>Replicas that are cut off or frozen notice it later.</summary>
    private void DisconnectReplicas()
    {
        foreach (var replica in Replicas.Where(Reaches))
            replica._link = null;
        _session++;
    }

    private bool Serves(SetMember replica) => replica._link?.Source == this && replica._link.Session == _session;

    /// <param name="Source">The server that this replica is connected to.</param>
    /// <param name="Session">The source's session when the link was made.</param>
    /// <param name="IsCopying">Whether a full synchronization is under way.</param>
    private sealed record Link(SetMember Source, int Session, bool IsCopying);

    private sealed record Saved(int Data, Position Position);
}

/// <summary>A replication id and an offset.</summary>
internal readonly record struct Position(string Id, long Offset);
