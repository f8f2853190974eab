using RedisInfra.Model.Sentinel.Failover;

namespace RedisInfra.Model.Tests.Sentinel.Failover;

/// <summary>A member's server, its files and its pod. Data is the number of its last write, 0 without keys.</summary>
internal sealed class SimulatedServer(SetWorld world, string host) : SimulatedNode(world, host)
{
    public const string Nobody = "127.0.0.1";
    public const int Port = 6379;
    private const int LinkTimeout = 60_000, MaxLag = 2_500;
    private (string Id, long Offset) _stream = ("", 0), _previous = ("", 0);
    private (int Data, (string Id, long Offset) Stream)? _files;
    private SimulatedServer? _link;
    private long _heardAt, _connectAt, _readyAt, _startAt, _stopAt = long.MaxValue;
    private bool _isCopying, _isFromLog, _hasWaitingWrite;
    private int _handovers, _linkedSession, _session;

    public MemberPhase Phase { get; private set; } = MemberPhase.Stopped;
    public string? Upstream { get; private set; } = Nobody;
    public int Data { get; private set; }
    public int Starts { get; private set; }
    public bool IsHandingOver { get; private set; }
    public (long From, long Until) Pause { get; set; }
    public TermHistory History { get; set; } = new([]);
    public bool HasJoined { get; set; }
    public bool HasPriority { get; set; }
    public long FrozenUntil { get; set; }
    public long FullUntil { get; set; }

    public override bool IsFrozen => Now < FrozenUntil;
    public bool IsMaster => Phase == MemberPhase.Running && Upstream is null;
    public bool IsLinkUp => _link is not null && !_isCopying;
    public bool IsLeaving => _stopAt != long.MaxValue;
    public bool HasKeysAnywhere => Data > 0 || _files?.Data > 0;
    public (string Id, long Offset) Stream => _stream;
    public IEnumerable<SimulatedServer> Replicas => World.Servers.Where(IsServing);

    private bool HasDiskError => World.HasLog && Now < FullUntil;
    private bool IsInSync => IsLinkUp && Now - _heardAt <= MaxLag;

    public MemberReport Report(Term? term = null) =>
        new(Host, Phase, term ?? History.Of(_isFromLog ? null : _stream.Id))
        {
            PastTerms = term is null ? History.Numbers() : null,
            IsMaster = IsMaster,
            Upstream = Upstream,
            UpstreamPort = Port,
            IsLinkUp = IsLinkUp,
            IsHandingOver = IsHandingOver,
            Contents = Data > 0 ? Contents.Keys : Contents.Nothing,
            ReplicationId = _stream.Id,
            Offset = _stream.Offset,
            PreviousId = _previous.Id,
            PreviousOffset = _previous.Offset,
            Replicas = ReplicaHosts(mustBeInSync: false),
            InSync = ReplicaHosts(mustBeInSync: true),
            IsPromotable = HasPriority && !IsMaster,
            HasDiskError = HasDiskError,
            IsFromLog = _isFromLog && term is null,
            HasJoined = HasJoined && term is null,
            IsLeaving = IsLeaving && term is null,
        };

    public void Tick()
    {
        if (Now >= _stopAt)
            ShutDown();
        if (Phase == MemberPhase.Stopped && Now >= _startAt && !IsLeaving)
            Start();
        if (Phase == MemberPhase.Loading && Now >= _readyAt && !IsFrozen)
            Phase = MemberPhase.Running;
        if (Phase != MemberPhase.Running || IsFrozen)
            return;
        if (_hasWaitingWrite)
            Write();
        Replicate();
        if (World.HasSnapshots && World.OneIn(100))
            Save();
    }

    /// <summary>A client's write. It waits for the end of a pause.</summary>
    public void Write()
    {
        _hasWaitingWrite = Now < Pause.Until;
        if (_hasWaitingWrite || !IsMaster || HasDiskError || (World.NeedsReplica && !Replicas.Any(one => one.IsInSync)))
            return;
        if (World.Acknowledge(this) is { } write)
            Take(write, (_stream.Id, _stream.Offset + 1));
    }

    /// <summary>REPLICAOF. Its own replicas stay connected until it gets another stream.</summary>
    public void Follow(string upstream)
    {
        (Upstream, _link, _connectAt) = (upstream, null, Now);
        World.Log?.Invoke($"{Host} is a replica of {upstream}");
    }

    public void Promote()
    {
        if (Upstream is null)
            return;
        (Upstream, _link, _previous, _stream) = (null, null, _stream, (World.NewId(), _stream.Offset));
        Disconnect();
        World.Log?.Invoke($"{Host} is a master with {Data}");
    }

    /// <summary>FAILOVER TO.</summary>
    public IEnumerable<int> HandOver(SimulatedServer target)
    {
        if (!IsMaster || IsHandingOver || !IsServing(target))
            yield break;
        var (number, limit) = (++_handovers, Now + (long)MemberPlanner.CatchUp.TotalMilliseconds);
        (IsHandingOver, Pause) = (true, (Now, long.MaxValue));
        while (true)
        {
            yield return World.Between(1, 200);
            if (number != _handovers)
                yield break;
            if (IsMaster && !IsFrozen && IsServing(target) && Reaches(target) && target._stream == _stream)
                Follow(target.Host);
            else if (IsMaster ? Now > limit : !IsFrozen && Reaches(target) && target.Phase != MemberPhase.Stopped)
                break;
        }

        var isTaken = !IsMaster && target.Phase == MemberPhase.Running && target._stream.Id == _stream.Id;
        (isTaken ? target : this).Promote();
        EndHandover();
    }

    public void EndHandover() => (IsHandingOver, Pause, _handovers) = (false, default, _handovers + 1);

    public void StopIn(double milliseconds) => _stopAt = Math.Min(_stopAt, Now + (long)milliseconds);

    public void Crash(int downFor, bool losesFiles = false)
    {
        (Phase, _link, Data, FrozenUntil, _hasWaitingWrite) = (MemberPhase.Stopped, null, 0, 0, false);
        _startAt = Math.Max(_startAt, Now + downFor);
        if (losesFiles)
            (_files, History) = (null, new([]));
        EndHandover();
        Disconnect();
    }

    private void ShutDown()
    {
        if (Phase == MemberPhase.Running && !IsFrozen)
        {
            foreach (var replica in Replicas.Where(one => one.IsLinkUp && Reaches(one)))
                replica.Take(Data, _stream);
            Save();
        }

        var away = World.Duration();
        World.Log?.Invoke($"{Host} stops with {Data} for {away} ms");
        _stopAt = long.MaxValue;
        Crash(away + World.Between(0, 2_000));
        KillAgent(away);
    }

    private void Start()
    {
        (Phase, Upstream, HasJoined, HasPriority) = (MemberPhase.Loading, Nobody, false, false);
        (Data, _isFromLog, _previous) = (_files?.Data ?? 0, World.HasLog && _files is not null, ("", 0));
        _stream = World.HasSnapshots && _files is { } files ? files.Stream : (World.NewId(), 0);
        _readyAt = Now + (Data > 0 ? World.LoadingTime() : 0);
        Starts++;
        if (_files is null)
            History = new([]);
        World.Log?.Invoke($"{Host} starts with {Data}, and loads for {_readyAt - Now} ms");
    }

    private void Replicate()
    {
        if (_link is { } link && (Reaches(link) ? !link.IsServing(this) : Now - _heardAt > LinkTimeout))
            _link = null;
        if (_link is null && Now >= _connectAt && !IsHandingOver && World.Server(Upstream) is { } upstream)
            Connect(upstream);
        if (_link is not { } source || !Reaches(source))
            return;
        _heardAt = Now;
        if (_isCopying && Now < _readyAt)
            return;
        if (Data > 0 && source.Data == 0)
            throw World.Failure($"{Host} has keys, and copies {source.Host}, which has none");
        if (_isCopying || _stream.Id != source._stream.Id)
        {
            _previous = _isCopying ? ("", 0) : _stream;
            Disconnect();
        }

        Take(source.Data, source._stream);
        if (_isCopying)
        {
            (_isCopying, Phase, _readyAt) = (false, MemberPhase.Loading, Now + World.LoadingTime());
            Save();
        }
    }

    private void Connect(SimulatedServer upstream)
    {
        _connectAt = Now + 1_000;
        if (!Reaches(upstream) || !(upstream.IsMaster || (upstream.Phase == MemberPhase.Running && upstream.IsLinkUp)))
            return;
        var shared = _stream.Id == upstream._stream.Id ? upstream._stream : upstream._previous;
        _isCopying = _stream.Id != shared.Id || _stream.Offset > shared.Offset;
        (_link, _linkedSession, _readyAt) = (upstream, upstream._session, Now + World.Between(0, 3_000));
    }

    private void Take(int data, (string, long) stream)
    {
        (Data, _stream) = (data, stream);
        if (World.HasLog)
            Save();
    }

    private void Save()
    {
        if ((World.HasLog || World.HasSnapshots) && Now >= FullUntil)
            _files = (Data, _stream);
    }

    /// <summary>Replicas that are cut off or frozen notice it later.</summary>
    private void Disconnect()
    {
        foreach (var replica in Replicas.Where(Reaches))
            replica._link = null;
        _session++;
    }

    private bool IsServing(SimulatedServer replica) => replica._link == this && replica._linkedSession == _session;

    private List<string> ReplicaHosts(bool mustBeInSync)
    {
        List<string> hosts = [];
        foreach (var one in World.Servers)
        {
            if (IsServing(one) && (one.IsInSync || !mustBeInSync))
                hosts.Add(one.Host);
        }

        return hosts;
    }
}
