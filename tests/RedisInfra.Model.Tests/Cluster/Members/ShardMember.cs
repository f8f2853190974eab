using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Members;

namespace RedisInfra.Model.Tests.Cluster.Members;

/// <summary>A pod with its disk and its server, which does what Redis does.</summary>
internal sealed class ShardMember
{
    private const int WritableAfter = 2_000;

    private readonly ShardWorld _world;
    private (ImmutableList<int> Data, long Offset, int History)? _files;
    private (int History, long Offset) _former;
    private int _history, _loadedAt, _heardAt, _orderEnds;
    private bool _hadLink = true;
    private NodeStep _order;

    public ShardMember(ShardWorld world, int index)
    {
        (_world, Index, Name) = (world, index, $"member-{index}");
        Agent = new ShardAgent(world, this);
    }

    public int Index { get; }

    public string Name { get; }

    public ShardAgent Agent { get; private set; }

    /// <summary>Its nodes.conf; null if it has none.</summary>
    public Claim? Claim { get; set; } = new(0, 1);

    public ImmutableList<int> Data { get; private set; } = [0];

    public long Offset { get; private set; } = 1;

    /// <summary>What its agent has noted on the disk.</summary>
    public string? NotedId { get; set; }

    public bool HasProcess { get; private set; } = true;

    public bool IsLinked { get; private set; }

    public bool IsLeaving { get; set; }

    public bool IsDamaged { get; set; }

    public int CutUntil { get; set; }

    public int FullUntil { get; set; }

    /// <summary>Until then, its replication is far behind.</summary>
    public int SlowUntil { get; set; }

    /// <summary>When the kubelet starts the container of its server.</summary>
    public int WaitsFrom { get; private set; }

    public int LoadsFor { get; set; }

    public bool IsCut => _world.Now < CutUntil;

    public bool HasFault =>
        _world.Now < Math.Max(Math.Max(CutUntil, SlowUntil), Math.Max(FullUntil, _world.NoVotesUntil));

    public bool IsRunning => HasProcess && _world.Now >= _loadedAt;

    public bool IsMaster => IsRunning && Claim?.Owner == Index;

    public MasterMark? Mark =>
        IsMaster ? new($"{_history}", Offset, _world.Keeps == Keeps.Log ? Data.Count : null) : null;

    public SavedData Saved => (_files, _world.Keeps) switch
    {
        (null, _) or (_, Keeps.Nothing) => new SavedData.None(),
        _ when IsDamaged => new SavedData.Damaged(),
        (var (data, _, _), Keeps.Log) => new SavedData.Log(data.Count),
        (var (data, offset, history), _) => new SavedData.Snapshot(data.IsEmpty ? -1 : offset, $"{history}"),
    };

    public NodeReport Report => new(Claim is null ? new([]) : _world.TableOf(Name, Claim))
    {
        HasData = !Data.IsEmpty,
        ReplicationId = $"{_history}",
        Offset = Offset,
        Previous = ($"{_former.History}", _former.Offset),
        IsLinkUp = IsLinked && Upstream.IsMaster,
        HasRestarted = !IsMaster && !_hadLink,
        Declines = IsLeaving,
        HasDiskError = _world.Now < FullUntil,
    };

    private ShardMember Upstream => _world.Members[Claim?.Owner ?? Index];

    public bool Reaches(ShardMember other) => other == this || !(IsCut || other.IsCut);

    public void Start()
    {
        (Data, Offset) = _world.Keeps == Keeps.Nothing || _files is not { } files ? ([], 0)
            : (files.Data, _world.Keeps == Keeps.Log ? 0 : files.Offset);
        (HasProcess, _loadedAt, _hadLink) = (true, _world.Now + (Data.IsEmpty ? 0 : LoadsFor), false);
        var loaded = _world.Keeps == Keeps.Snapshots ? _files?.History : null;
        (_history, _former) = loaded is { } history && Claim?.Owner != Index
            ? (history, (-1, 0L)) : (_world.NewHistory(), (loaded ?? -1, Offset));
        (_heardAt, _orderEnds) = (_world.Now, 0);
    }

    /// <param name="after">The time until its container runs again.</param>
    /// <param name="isPod">Whether its agent ends too.</param>
    /// <param name="losesDisk">Whether its files are gone.</param>
    public void End(int after, bool isPod = false, bool losesDisk = false)
    {
        if (IsRunning && (_world.Keeps == Keeps.Log || IsLeaving))
            _files = (Data, Offset, _history);
        (HasProcess, IsLinked, WaitsFrom) = (false, false, _world.Now + after);
        if (isPod)
            (Agent, IsLeaving) = (new ShardAgent(_world, this) { DownUntil = WaitsFrom }, false);
        if (losesDisk)
            (_files, Claim, NotedId, IsDamaged) = (null, null, null, false);
    }

    public void Discard() => (_files, IsDamaged) = (null, false);

    public bool Accept(int write)
    {
        if (!IsMaster || _world.Now < Math.Max(FullUntil, _loadedAt + WritableAfter)
            || _world.Now - _heardAt > _world.NodeTimeout)
        {
            return false;
        }

        (Data, Offset) = (Data.Add(write), Offset + 1);
        return true;
    }

    /// <summary>CLUSTER FAILOVER.</summary>
    public void Order(NodeStep order)
    {
        if (IsRunning && !IsMaster)
            (_order, _orderEnds) = (order, _world.Now + (int)NodeOrder.Lasts.TotalMilliseconds);
    }

    public void Step()
    {
        Agent.Step();
        if (!IsRunning)
            return;

        // A new member joins when somebody runs up.
        Claim ??= _world.ReachesOthers(this) ? _world.Known : null;
        if (Claim is null)
            return;
        Gossip();
        if (!IsMaster)
            Replicate();
        if (_world.Keeps == Keeps.Snapshots && _world.Random.Next(80) == 0)
            _files = (Data, Offset, _history);
    }

    public override string ToString() => $"{Name} runs: {IsRunning}, {Claim}, {Saved}, {Agent.Reason}";

    private void Gossip()
    {
        var claims = _world.Members.Where(other => other.IsRunning && Reaches(other)).Select(other => other.Claim);
        foreach (var claim in claims.Append(_world.ReachesOthers(this) ? _world.Known : null))
        {
            if (claim?.Beats(Claim!) is true)
                (Claim, IsLinked, _heardAt, _orderEnds) = (claim, false, _world.Now, 0);
        }

        if (IsMaster ? _world.ReachesOthers(this) : Upstream.HasProcess && Reaches(Upstream))
            _heardAt = _world.Now;
    }

    private void Replicate()
    {
        var (master, order) = (Upstream, _world.Now < _orderEnds ? _order : NodeStep.Wait);
        var wasLinked = IsLinked && _history == master._history;
        IsLinked = master.IsMaster && Reaches(master);
        var handsOver = order == NodeStep.HandOver && wasLinked && IsLinked;
        if (IsLinked && (!wasLinked || handsOver || _world.Now >= SlowUntil))
            Copy(master);

        var silence = _world.Now - _heardAt;
        var isElected = _hadLink && silence > _world.NodeTimeout && silence < 10 * _world.NodeTimeout && !IsLeaving
            && _world.Random.Next(4) == 0;
        var hasVotes = _world.ReachesOthers(this) && !_world.Known.Beats(Claim!);
        if (order == NodeStep.TakeOver || (hasVotes && (handsOver || isElected || order == NodeStep.Elect)))
        {
            _world.Log?.Invoke($"{_world.Now} {Name} is the master");
            (Claim, IsLinked, _orderEnds, _heardAt) = (new(Index, Claim!.Epoch + 1), false, 0, _world.Now);
            (_former, _history) = ((_history, Offset), _world.NewHistory());
            if (handsOver)
                master.Claim = Claim;
        }
    }

    private void Copy(ShardMember master)
    {
        if (Data is [0, ..] && master.Data is not [0, ..])
            throw new InvalidOperationException($"{Name} has the data, and copies {master.Name}, which has none");
        if (_history != master._history && (_history != master._former.History || Offset > master._former.Offset))
            _files = (master.Data, master.Offset, master._history);
        (Data, Offset, _history, _hadLink) = (master.Data, master.Offset, master._history, true);
    }
}
