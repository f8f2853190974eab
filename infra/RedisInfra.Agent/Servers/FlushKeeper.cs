using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Agent.Storage;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers;

/// <summary>
/// Keeps the AOF from before a FLUSHALL or FLUSHDB for <c>redisinfra restore --before-flush</c>. It executes the
/// decisions of <see cref="FlushPlanner"/> and <see cref="FlushRetention"/> in a loop of its own, because the volume
/// may hang. While the AOF keeps its parts, INFO tells their lengths, and the volume is left alone.
/// </summary>
internal sealed class FlushKeeper(ServerFiles files, LocalServer server)
{
    /// <summary>The supervisor offers its INFO every second, so this only counts while the supervisor hangs.</summary>
    private static readonly TimeSpan s_longestInterval = TimeSpan.FromSeconds(1.2);

    /// <summary>The planner counts its searches, so they must not follow each other faster.</summary>
    private static readonly TimeSpan s_shortestInterval = TimeSpan.FromSeconds(0.8);

    private readonly Pod _pod = files.Pod;
    private readonly AofLinks _links = new(files.Pod, files.Data);
    private readonly Pause _pause = new(files.Pod.Time);
    private readonly SemaphoreSlim _lock = new(1, 1);
    private FlushState _state = FlushState.Initial;
    private TimedInfo? _offered;
    private long _lookedAt;

    /// <summary>Null if the next look has to read the volume.</summary>
    private FileLook? _look;

    /// <inheritdoc cref="AgentReply.Flushes"/>
    public IReadOnlyList<NotedFlush>? Flushes { get; private set; }

    private IReadOnlyList<NotedFlush> Noted => Flushes ??= _links.ReadKept();

    public async Task RunAsync()
    {
        while (true)
        {
            await StepAsync(_offered);
            await _pause.WaitAsync(s_longestInterval);
        }
    }

    /// <summary>Takes the next step with the supervisor's INFO, if that step is due.</summary>
    public void Offer(TimedInfo info)
    {
        if (_pod.Time.GetElapsedTime(_lookedAt, info.AskedAt) < s_shortestInterval)
            return;
        _offered = info;
        _pause.End();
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
        await StepAsync(offered: null);
        return await LockedAsync(() =>
        {
            change();
            return Task.FromResult(AgentReply.Done);
        });
    }

    /// <summary>The server may be down, and a volume may have no hard links. Neither is this loop's concern.</summary>
    private Task<InfoText?> StepAsync(TimedInfo? offered) => Requests.TryAsync(() => LockedAsync<InfoText?>(async () =>
    {
        try
        {
            Flushes ??= _links.ReadKept();

            // An older answer would look like a reset of the server's counters.
            var info = offered?.AskedAt > _lookedAt ? offered.Info : await server.WatchAsync();
            return await LookAsync(info);
        }
        finally
        {
            _lookedAt = _pod.Time.GetTimestamp();
        }
    }));

    private async Task<InfoText> LookAsync(InfoText latest)
    {
        var (parts, info) = Extend(latest) ?? await ReadVolumeAsync(latest);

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
    }

    /// <summary>The parts with the lengths for which this INFO vouches; null if the volume has to be read.</summary>
    private (List<AofPart> Parts, InfoText Info)? Extend(InfoText info)
    {
        if (_look is not { } look || _pod.Time.GetElapsedTime(look.At) >= OwnedFolder.CheckInterval)
            return null;
        if (FlushPlanner.AppendedBytes(look.Info, info) is not { } appended)
            return null;

        if (info.Number("aof_current_size") != _state.Before.Number("aof_current_size"))
            MakeRoom(look.ExtraBytes, info);
        if (look.Parts is not [.. var earlier, var last])
            return ([], info);
        return ([.. earlier, last with { Length = last.Length + appended }], info);
    }

    /// <param name="earlier">An INFO from before the call.</param>
    private async Task<(List<AofPart> Parts, InfoText Info)> ReadVolumeAsync(InfoText earlier)
    {
        // The lengths of the parts come before INFO, so a flush of which INFO has no sign yet is beyond them.
        var parts = _links.ReadParts();
        var info = await server.WatchAsync();
        await ReviewKeptAsync();
        var extraBytes = _links.ExtraBytes(Noted);
        var hasKeptItsParts = FlushPlanner.AppendedBytes(earlier, info) is not null;
        _look = hasKeptItsParts ? new FileLook(parts, info, extraBytes, _pod.Time.GetTimestamp()) : null;
        MakeRoom(extraBytes, info);
        return (parts, info);
    }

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
        _look = null;
        _links.Save(after[^1]);
        before.Except(after).ToList().ForEach(_links.Delete);

        // An application that flushes again and again must not fill the history.
        var advice = linked.WhyNotKept ?? "redisinfra restore NAME --before-flush brings the keys back";
        if (FlushRetention.IsFirst(before, flush))
            _pod.Log.Write(EventNames.Flush, $"{flush.Describe()}; {advice}");
    }

    /// <summary>Gives up flushes that are too old, and files that are incomplete.</summary>
    private async Task ReviewKeptAsync()
    {
        var expired = Noted.Where(flush => _pod.Time.GetUtcNow() - flush.Time > NotedFlush.Lifetime).ToList();
        if (expired.Count > 0 && !await server.HasRestoreMarkerAsync())
            expired.ForEach(Forget);

        foreach (var flush in Noted.Where(flush => flush.Parts.Count > 0 && !_links.AreComplete(flush)))
            GiveUp(flush, "the kept files are gone or incomplete");
    }

    /// <param name="extra">The bytes that only the kept flushes need.</param>
    private void MakeRoom(long extra, InfoText info)
    {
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
        _look = null;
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
        _look = null;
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

    /// <summary>What was read from the volume, and the INFO that was asked for right afterwards.</summary>
    private sealed record FileLook(List<AofPart> Parts, InfoText Info, long ExtraBytes, long At);
}
