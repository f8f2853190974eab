using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers;

/// <summary>Keeps the <see cref="Eligibility"/> of a replica up to date, and its verdict on the volume.</summary>
internal sealed class EligibilityWatcher(ServerFiles files, LagWatcher lag)
{
    private readonly Pod _pod = files.Pod;
    private readonly VolumeDocument<ElectionBar> _file = new(files.Pod, PodLayout.ElectionBar);
    private MasterAnswer? _answer;
    private Testimony? _testimony;
    private bool _isCache;

    /// <summary>The latest state; null for a master, and until the server has answered.</summary>
    public Eligibility? State { get; private set; }

    /// <summary>Whether the server must not be elected. A cache doesn't wait for missing writes.</summary>
    public bool IsBarred => State?.Bar is { } bar && (!_isCache || bar.Reason == BarReason.WrongMaster);

    /// <inheritdoc cref="Eligibility.MissingBytes"/>
    public long MissingBytes => State?.MissingBytes ?? 0;

    public bool NeedsTestimony => !_isCache && State?.NeedsTestimony(_pod.Time.GetUtcNow()) is true;

    /// <summary>The master for which the shard waits; null unless it waits.</summary>
    public AwaitedMaster? Awaited { get; private set; }

    public string Metrics => MetricsText.Single(
        AgentMetrics.AwaitsMaster, Awaited is null ? 0 : 1,
        "1 while the master is absent, and no replica may replace it.");

    /// <summary>Makes a replica unready that isn't a copy. Any other reason to be unready comes first.</summary>
    public AgentStatus Review(AgentStatus status)
    {
        var state = State;
        var isNoCopy = IsBarred || state?.Bar?.Reason == BarReason.Behind;
        return status.IsReady && isNoCopy && state?.Explain() is { } reason
            ? status with { IsReady = false, IsFarBehind = true, Reason = reason }
            : status;
    }

    /// <summary>The next step considers what others know about the master.</summary>
    public void Hear(Testimony testimony) => _testimony = testimony;

    /// <param name="host">The master for which the shard waits; null if it doesn't wait.</param>
    /// <param name="reason">What this replica lacks; null for the reason of its verdict.</param>
    public void Await(string? host, string? reason = null)
    {
        reason ??= State?.ExplainWithAmount();
        var awaited = host is null || reason is null ? null : new AwaitedMaster(host.Split('.')[0], reason);
        if (awaited is not null && Awaited is null)
            _pod.Log.Write("await-master", $"the shard waits for {awaited.Pod}, because {reason}");
        Awaited = awaited;
    }

    /// <summary>Called in each step of the supervisor.</summary>
    /// <param name="info">The answer to INFO; null unless the server answers, and has loaded its data.</param>
    /// <param name="hasWrongMaster">See <see cref="ElectionInput.HasWrongMaster"/>.</param>
    public void Step(InfoText? info, bool hasWrongMaster = false)
    {
        var access = files.Access;
        var now = _pod.Time.GetUtcNow();
        var before = State;
        _isCache = access.IsCache;
        if (info?.Text("role") == "master")
        {
            // A replica that has only restarted may have all writes.
            if (Awaited is { } given && before is not { Bar: null, Replica.WasNeverUp: true })
                _pod.Log.Write(EventNames.LostWrites, $"{given.Pod} was replaced although {given.Reason}");
            State = null;
            Awaited = null;
        }
        else if ((info is null ? before?.Replica : ReplicaState.From(info, access.PingSeconds, now)) is { } replica)
        {
            var answer = lag.Answer;
            State = (before ?? Eligibility.Begin(_file.Value, replica)).Next(new(replica, now)
            {
                Answer = ReferenceEquals(answer, _answer) ? null : answer,
                Testimony = _testimony,
                HasWrongMaster = hasWrongMaster,
            });
            _answer = answer;
            lag.Ask(replica, isAnswering: info is not null);
        }
        else
        {
            return;
        }

        _testimony = null;
        if (State?.Bar?.Reason != before?.Bar?.Reason)
            _pod.Log.Write("lag", State?.Explain() ?? "this member is no longer known to lack writes");
        if (IsOutdated(_file.Value))
            _file.Set(State?.Bar);
    }

    /// <summary>Writes the verdict to the volume. That may take long, so the server gets the verdict first.</summary>
    public void Save() => _file.TrySave();

    /// <summary>The needed offset rises every second, but is only saved again when the saved one is reached.</summary>
    private bool IsOutdated(ElectionBar? saved)
    {
        var bar = State?.Bar;
        if (saved is null || bar is null)
            return saved != bar;
        var isReached = State!.Replica!.Offset >= saved.NeededOffset && bar.NeededOffset != saved.NeededOffset;
        return isReached || (saved.Reason, saved.ReplicationId) != (bar.Reason, bar.ReplicationId);
    }
}
