using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers;

/// <summary>
/// Keeps the AOF from before a FLUSHALL or FLUSHDB for <c>redisinfra restore --before-flush</c>. It executes the
/// decisions of <see cref="FlushPlanner"/> and <see cref="FlushRetention"/> in a loop of its own, because the volume
/// may hang.
/// </summary>
internal sealed class FlushKeeper(ServerFiles files, LocalServer server)
{
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(1);

    private readonly Pod _pod = files.Pod;
    private readonly AofLinks _links = new(files.Pod, files.Data);
    private readonly Pause _pause = new(files.Pod.Time);
    private readonly SemaphoreSlim _lock = new(1, 1);
    private FlushState _state = FlushState.Initial;

    /// <inheritdoc cref="AgentReply.Flushes"/>
    public IReadOnlyList<NotedFlush>? Flushes { get; private set; }

    private IReadOnlyList<NotedFlush> Noted => Flushes ??= _links.ReadKept();

    public async Task RunAsync()
    {
        while (true)
        {
            await StepAsync();
            await _pause.WaitAsync(s_interval);
        }
    }

    public AgentReply Send(string id)
    {
        var flush = Flushes?.FirstOrDefault(flush => flush.Id == id);
        if (flush is null || !flush.IsKept())
            return new(AgentOutcome.Refused, flush?.WhyNotKept ?? "it no longer has the AOF from before that flush");
        return AgentReply.Done with { Body = (_links.PathsOf(flush), flush.Data.Bytes) };
    }

    public Task<AgentReply> ForgetAsync(AgentCall.ForgetFlush call) => AfterLookAsync(() =>
    {
        foreach (var flush in Noted.Where(flush => flush.Id == (call.Id ?? flush.Id)))
        {
            var left = flush.Keys.Where(entry => call.Databases?.Contains(entry.Key) is false).ToDictionary();
            if (left.Count == 0)
                Forget(flush);
            else
                Update(flush with { Keys = left });
        }
    });

    public Task<AgentReply> ExpectAsync() =>
        AfterLookAsync(() => _state = FlushPlanner.Expect(_state, _pod.Time.GetUtcNow()));

    /// <summary>Looks at the server first, so that a flush of the last second counts as one before the call.</summary>
    private async Task<AgentReply> AfterLookAsync(Action change)
    {
        await StepAsync();
        return await LockedAsync(() =>
        {
            change();
            return Task.FromResult(AgentReply.Done);
        });
    }

    /// <summary>The server may be down, and a volume may have no hard links. Neither is this loop's concern.</summary>
    private Task<InfoText?> StepAsync() => Requests.TryAsync(() => LockedAsync<InfoText?>(async () =>
    {
        Flushes ??= _links.ReadKept();

        // The lengths of the parts come before INFO, so a flush of which INFO has no sign yet is beyond them.
        var parts = _links.ReadParts();
        var info = await server.InfoAsync("server", "memory", "persistence", "replication", "keyspace", "commandstats");
        await ReviewKeptAsync(info);

        // Between two runs of the server, a repair may have replaced a part by another file with its name.
        var isSameRun = info.Text("run_id") == _state.Before.Text("run_id");
        var observed = await ObserveAsync(info);
        var (next, flushes) = FlushPlanner.Next(_state, observed);
        _state = next;
        flushes.ForEach(Note);

        var mayFollow = parts.Count > 0 && FlushPlanner.HasContinuousAof(info);
        if (!mayFollow || !isSameRun)
            _links.Unfollow();
        if (mayFollow && _state.Phase == FlushPhase.Watching)
            _links.Follow(parts);
        return info;
    }));

    private async Task<FlushObservation> ObserveAsync(InfoText info)
    {
        var observed = new FlushObservation(info, _pod.Time.GetUtcNow());
        if (!FlushPlanner.NeedsSearch(_state, info))
            return observed;

        // A search finds each flush only once, so whatever can fail comes first.
        var slots = files.Kind == ServerKind.Cluster ? await ReadSlotsAsync() : null;
        return observed with { Slots = slots, Found = _links.IsFollowing ? _links.FindNewFlushes() : null };
    }

    private void Note(NotedFlush flush)
    {
        var before = Noted;
        var linked = _links.Link(flush);
        var after = FlushRetention.Add(before, linked);
        Flushes = after;
        _links.Save(after[^1]);
        before.Except(after).ToList().ForEach(_links.Delete);

        // An application that flushes again and again must not fill the history.
        var advice = linked.WhyNotKept ?? "redisinfra restore NAME --before-flush brings the keys back";
        if (FlushRetention.IsFirst(before, flush))
            _pod.Log.Write(EventNames.Flush, $"{flush.Describe()}; {advice}");
    }

    /// <summary>Gives up flushes that are too old, and files that are incomplete or take too much room.</summary>
    private async Task ReviewKeptAsync(InfoText info)
    {
        var expired = Noted.Where(flush => _pod.Time.GetUtcNow() - flush.Time > NotedFlush.Lifetime).ToList();
        if (expired.Count > 0 && !await server.HasRestoreMarkerAsync())
            expired.ForEach(Forget);

        foreach (var flush in Noted.Where(flush => flush.Parts.Count > 0 && !_links.AreComplete(flush)))
            GiveUp(flush, "the kept files are gone or incomplete");

        var extra = _links.ExtraBytes(Noted);
        var lacksRoom = extra > 0 && !FlushRetention.HasRoom(Disk(extra), info);
        if (lacksRoom && FlushRetention.LeastValuable(Noted, flush => _links.ExtraBytes([flush]) > 0) is { } least)
            GiveUp(least, "the volume needed the room");
    }

    /// <summary>The kubelet evicts a pod whose emptyDir exceeds its limit. The file system doesn't know.</summary>
    private DiskUse Disk(long keptBytes)
    {
        var disk = _pod.Files.MeasureVolume(_pod.PathOf(PodLayout.DataFolder));
        if (!long.TryParse(_pod.Variable(PodLayout.DataLimit), out var limit))
            return disk;
        return new(limit, Math.Min(disk.FreeBytes, limit - files.Data.Bytes - keptBytes));
    }

    /// <summary>The note stays, so that no restore mistakes an older copy for the newest.</summary>
    private void GiveUp(NotedFlush flush, string why)
    {
        _links.Delete(flush);
        Update(flush with { Parts = [], WhyNotKept = why });
    }

    private void Update(NotedFlush flush)
    {
        Flushes = [.. Noted.Select(other => other.Id == flush.Id ? flush : other)];
        _links.Save(flush);
    }

    private void Forget(NotedFlush flush)
    {
        _links.Delete(flush);
        Flushes = [.. Noted.Where(other => other.Id != flush.Id)];
    }

    private async Task<string?> ReadSlotsAsync()
    {
        var nodes = await server.ReadNodesAsync();
        return nodes.ShardPeers.Append(nodes.Self).FirstOrDefault(node => node is { HasSlots: true })?.Slots.ToString();
    }

    private async Task<T> LockedAsync<T>(Func<Task<T>> work)
    {
        await _lock.WaitAsync();
        try
        {
            return await work();
        }
        finally
        {
            _lock.Release();
        }
    }
}
